title: 'A program cannot create a file or folder'
severity: error
match:
  - 'mkdir: cannot create directory ''{path}'': Permission denied'
  - 'mkdir: cannot create directory ''{path}'': Read-only file system'
  - 'mkdir: can''t create directory ''{path}'': {why}'
  - 'touch: cannot touch ''{path}'': {why}'
  - 'sh: {:int}: cannot create {path:path}: {why}'
  - 'cannot create {path:path}: Read-only file system'
also: [app/read-only]
source: 'dash, bash, busybox, coreutils'
examples:
  match:
    - 'mkdir: cannot create directory ''/data/x'': Permission denied'
    - 'mkdir: cannot create directory ''/data/x'': Read-only file system'
    - 'mkdir: can''t create directory ''/data/x'': Permission denied'
    - 'touch: cannot touch ''/data/x'': Permission denied'
    - 'sh: 1: cannot create /data/x: Permission denied'
    - '/app/run.sh: 3: cannot create /data/x: Read-only file system'
  no-match:
    - 'entrypoint: configuration written'
