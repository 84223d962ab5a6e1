title: The port is already in use
explanation: '{failure/port-taken:means}'
prior: frequent
class: port-taken
last-resort: true
evidence:
  - finding: failure/port-taken
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/port-taken
    strength: usually
remedy:
  title: 'Free the port, or use another one'
  steps:
    - do: 'Stop the process that uses the port, or give {service} another one'
    - do: 'Recreate {service}'
      command: '{up}'
source: the words that programs use for this kind of fault
