title: 'The data was written by a newer Redis'
explanation: >-
  An older Redis cannot read the file format of a newer one. The data is intact.
class: data-version
applies-to: redis
evidence:
  - {finding: redis/data-version, decisive: true, expected: true}
  - container/image-changed
  - redis/snapshot-corrupt
requires:
  - redis/data-version
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - redis/aof-corrupt
explains: [a-stopped-service]
next-check:
  command: '{redis.run:ls} -la {redis.data-path}'
  why: 'this command shows the files, which the newer version still reads'
remedy:
  title: 'Run the newer version again'
  danger: >-
    Do not delete dump.rdb or the volume: the newer version still reads it.
  steps:
    - do: 'Go back to the image that wrote the file'
      set: {image: '{found.before}'}
      of: redis
      otherwise:
        do: 'Set the image back to the version that wrote the file, or to a later one'
    - do: 'Recreate the container; the volume is kept'
      operation: recreate
      of: redis
      check: '{redis.redis-cli} dbsize'
      expect: 'the number of keys'
source: 'see the sources of its signatures and checks'
