title: 'A script cannot change the owner or mode of a path'
severity: error
match:
  - 'chown: changing ownership of ''{path}'': Operation not permitted'
  - 'chown: changing ownership of ''{path}'': Permission denied'
  - 'chown: changing ownership of ''{path}'': Read-only file system'
  - 'chown: {path:path}: Operation not permitted'
  - 'chown: {path:path}: Read-only file system'
  - 'chmod: changing permissions of ''{path}'': Operation not permitted'
source: 'dash, bash, busybox, coreutils'
examples:
  match:
    - 'chown: changing ownership of ''/var/lib/mysql'': Operation not permitted'
    - 'chown: changing ownership of ''/data'': Permission denied'
    - 'chown: changing ownership of ''/data'': Read-only file system'
    - 'chown: /data: Operation not permitted'
    - 'chown: /data/dump.rdb: Read-only file system'
    - 'chmod: changing permissions of ''/var/lib/postgresql/data'': Operation not permitted'
  no-match:
    - 'entrypoint: configuration written'
