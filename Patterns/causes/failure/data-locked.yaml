title: The data is locked
explanation: >-
  Another process uses the same data, or a crash left a lock behind. Locks can also fail on a
  network file system.
class: data-locked
last-resort: true
evidence:
  - {finding: failure/data-locked, decisive: true}
  - failure/perhaps/data-locked
remedy:
  title: 'Make sure that only one container uses the data'
  steps:
    - do: 'Stop the other process that uses the data. Remove a lock only when nothing else uses the data'
      when: [container/shared-volume]
    - do: 'Restart {service}'
      operation: restart
source: the words that programs use for this kind of fault
