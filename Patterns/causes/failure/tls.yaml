title: A certificate or key is not accepted
explanation: '{failure/tls:means}'
prior: frequent
class: tls
last-resort: true
evidence:
  - finding: failure/tls
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/tls
    strength: usually
remedy:
  title: 'Give both sides valid, matching certificates'
  steps:
    - do: 'Give the server a valid certificate for its name, and the client the certificate of its CA'
source: the words that programs use for this kind of fault
