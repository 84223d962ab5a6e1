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
  title: 'Copy the volume, then put back its log or restore a backup'
  danger: >-
    pg_resetwal loses transactions and can leave the data inconsistent. Use it only if you have no
    backup. Run it on a copy, and then dump the data into a new server.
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
    - do: 'Otherwise promote a standby. Without one, restore the latest backup into a new volume; later changes are lost'
source: 'see the sources of its signatures and checks; for the remedy, postgres/postgres doc/src/sgml/ref/pg_resetwal.sgml'
