title: A password, user or key is refused
explanation: '{failure/wrong-credentials:means}'
prior: frequent
class: wrong-credentials
last-resort: true
evidence:
  - finding: failure/wrong-credentials
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/wrong-credentials
    strength: usually
remedy:
  title: 'Use the password that the server has stored'
  steps:
    - do: 'Give {service} the user and password that the server has stored. Changing the server''s variable does not change the stored password'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
