title: Docker itself reports an error
explanation: '{failure/engine:means}'
prior: frequent
class: engine
last-resort: true
evidence:
  - finding: failure/engine
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/engine
    strength: usually
remedy:
  title: 'Fix the error that Docker reports'
  steps:
    - do: 'Correct what Docker''s message names'
source: the words that programs use for this kind of fault
