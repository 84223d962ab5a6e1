title: "PostgreSQL's data or write-ahead log is damaged"
explanation: >-
  PostgreSQL finds no valid checkpoint, or finds a damaged page. Possible causes are a disk fault, a
  full disk, files deleted by hand, or a copy made while PostgreSQL was running.
class: data-damaged
applies-to: postgres
evidence:
  - {finding: postgres/wal-corrupt, decisive: true, expected: true}
  - {finding: postgres/page-corrupt, decisive: true}
requires:
  - postgres/wal-corrupt
  - postgres/page-corrupt
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.run:ls} -la {postgres.data-path}'
  why: 'this command shows whether the folder of the write-ahead log exists'
remedy:
  title: 'Copy the volume, then put back its log or rescue the data from the copy'
  danger: >-
    Do not delete files in pg_wal.
    pg_resetwal loses the last transactions and can leave the data inconsistent, and zero_damaged_pages
    loses the rows of each damaged page. Use them only on a copy, and check the rescued data.
  steps:
    - do: 'Stop PostgreSQL to prevent further writes'
      operation: stop
      of: postgres
    - do: 'Back up the volume in its current state'
      operation: copy-out
      of: postgres
      with: ['{postgres.data-path}']
      check: 'ls -l {postgres.service}-data.tar'
      expect: 'a file about as large as the data'
    - do: 'Check for disk errors. If there are any, restore to a different disk'
      command: 'sudo dmesg | grep -i -E "i/o error|ext4|xfs|nvme|ata[0-9]" | tail'
    - do: 'If pg_wal was on another mount or its files were moved, put them back and start PostgreSQL'
      when: [postgres/wal-corrupt]
    - do: 'If the data is still damaged, promote a standby, or recover from a base backup with its archived log'
    - do: >-
        Without either, unpack the copy, and run pg_resetwal -f on it as its owner. Start a server of the same version
        there, and load the output of pg_dumpall into a new volume
      when: [postgres/wal-corrupt]
    - do: >-
        Without either, start a server of the same version on the copy, with zero_damaged_pages=on. Load the output of
        pg_dumpall into a new volume. If the damaged relation is an index, REINDEX is enough and loses nothing
      unless: [postgres/wal-corrupt]
    - do: >-
        A rescue can lose rows without an error, so compare each table's row count with the latest backup. Only if the
        backup is more complete, restore the affected tables from it, or all of it into a new volume; later changes are lost
source: 'see the sources of its signatures and checks; for the remedy, postgres/postgres doc/src/sgml/ref/pg_resetwal.sgml, and runs on 15'
