title: A clock is wrong
explanation: >-
  Certificates, tokens and cluster members depend on the right time. A container has the clock of
  its host or virtual machine.
class: clock
last-resort: true
evidence:
  - {finding: failure/clock, decisive: true}
  - failure/perhaps/clock
remedy:
  title: 'Set the clock of the host'
  steps:
    - do: 'Synchronize the host''s clock; containers use the same one'
    - do: 'Restart {service}'
      operation: restart
source: the words that programs use for this kind of fault
