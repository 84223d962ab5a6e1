title: A login is refused
explanation: >-
  The server does not accept the user, password, key or token. Many images read their login
  variables only at the first start, so a later change has no effect.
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
      operation: recreate
source: the words that programs use for this kind of fault
