title: The stored data is damaged
explanation: >-
  The program cannot read its own files. Usually the disk was full, the program was killed while it
  wrote, or the files were copied while it was running.
class: data-damaged
last-resort: true
evidence:
  - {finding: failure/data-damaged, decisive: true}
  - failure/perhaps/data-damaged
remedy:
  title: 'Back up the data, then repair or restore it'
  steps:
    - do: >-
        Stop the container and copy its whole data folder before any repair, since each attempt can lose more. Compare the
        repaired data with your latest backup, and restore only what is damaged
source: the words that programs use for this kind of fault
