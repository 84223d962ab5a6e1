title: 'Redis cannot write to its data folder'
severity: error
match:
  - 'for saving: Permission denied'
  - 'for saving: Read-only file system'
  - 'Can''t open the append-only file{}Permission denied'
  - 'Can''t open or create append-only dir {path:path}: {why}'
  - 'Can''t chdir to ''{path}'': {why}'
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - '20:C 05 Jan 2026 10:00:00.000 # Failed opening the temp RDB file temp-20.rdb (in server root dir /data) for saving: Permission denied'
    - '20:C 05 Jan 2026 10:00:00.000 # Failed opening the temp RDB file temp-20.rdb (in server root dir /data) for saving: Read-only file system'
    - '1:M 05 Jan 2026 10:00:00.000 # Can''t open the append-only file: Permission denied'
    - '1:M 05 Jan 2026 10:00:00.000 # Can''t open or create append-only dir appendonlydir: Permission denied'
    - '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) *** Can''t chdir to ''/data'': Permission denied'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
