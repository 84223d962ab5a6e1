title: A database, table or user does not exist yet
explanation: '{failure/database-not-prepared:means}'
prior: frequent
class: database-not-prepared
last-resort: true
evidence:
  - finding: failure/database-not-prepared
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/database-not-prepared
    strength: usually
remedy:
  title: 'Create what is missing in the database'
  steps:
    - do: 'Run the migration or the setup script that creates what is missing'
source: the words that programs use for this kind of fault
