title: 'A Redis data file is damaged'
explanation: >-
  Redis does not load a damaged append-only file or snapshot, so it exits at every start. By default
  it repairs only an incomplete last entry of the append-only file.
class: data-damaged
applies-to: redis
evidence:
  - {finding: redis/aof-corrupt, decisive: true, expected: true}
  - {finding: redis/snapshot-corrupt, decisive: true}
  - {finding: container/restart-loop, counts: 0}
requires:
  - redis/aof-corrupt
  - redis/snapshot-corrupt
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{redis.run:ls} -laR {redis.data-path}'
  why: 'this command shows the files that it loads'
remedy:
  title: 'Back up the files, then repair or replace the damaged one'
  danger: >-
    A repair deletes everything after the damaged entry, and an older snapshot lacks later changes. Keep the backup file.
    A replica loses its keys when it syncs with an empty server.
  steps:
    - do: 'Stop Redis'
      operation: stop
      of: redis
    - do: 'Back up the data files'
      operation: copy-out
      of: redis
      with: ['{redis.data-path}']
      check: 'ls -l {redis.service}-data.tar'
      expect: 'a file that is not empty'
    - do: 'Check where the damage is. Everything after it will be deleted'
      when: [redis/aof-corrupt]
      command: "{redis.run:sh} -c 'for file in {redis.data-path}/appendonlydir/*.manifest {redis.data-path}/appendonly.aof; do [ ! -e \"$file\" ] || redis-check-aof \"$file\"; done'"
    - do: 'Repair the data files with redis-check-aof'
      when: [redis/aof-corrupt]
      command: "{redis.run:sh} -c 'for file in {redis.data-path}/appendonlydir/*.manifest {redis.data-path}/appendonly.aof; do [ ! -e \"$file\" ] || yes | redis-check-aof --fix \"$file\"; done'"
    - do: >-
        If a replica still has the keys, run SAVE there and copy its dump.rdb over the damaged one. If the folder has a
        current append-only file, set appendonly to yes instead; without such a file, that starts Redis empty
      unless: [redis/aof-corrupt]
    - do: >-
        Otherwise, if the log reports only a wrong checksum, start Redis once with rdbchecksum no and check the values,
        since some may be damaged. Only if that fails, restore a backup of the .rdb file; redis-check-rdb tests one,
        but repairs nothing
      unless: [redis/aof-corrupt]
    - do: 'Start Redis'
      operation: start
      of: redis
      check: '{redis.redis-cli} dbsize'
      expect: 'the number of keys'
    - do: 'Compare the number of keys with a replica or your latest backup, and use the more complete data'
      optional: true
source: 'see the sources of its signatures and checks; for the remedy, redis/redis src/redis-check-aof.c @4f8cdc2a'
