title: A port is already in use
explanation: >-
  Only one process can listen on an address and port. The other one may run in the same container,
  in another one, or on the host.
class: port-taken
last-resort: true
evidence:
  - {finding: failure/port-taken, decisive: true}
  - failure/perhaps/port-taken
remedy:
  title: 'Free the port, or use another one'
  steps:
    - do: 'Stop the process that uses the port, or give {service} another one'
    - do: 'Recreate {service}'
      operation: recreate
source: the words that programs use for this kind of fault
