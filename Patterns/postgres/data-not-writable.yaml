title: 'PostgreSQL cannot use its data directory'
severity: error
match:
  - 'could not change permissions of directory "{path}": Operation not permitted'
  - 'could not access directory "{path}": Permission denied'
  - 'could not create directory "{path}": Permission denied'
  - 'could not create directory "{path}": Read-only file system'
  - 'could not change permissions of directory "{path}": Read-only file system'
  - 'data directory "{path}" has wrong ownership'
  - 'data directory "{path}" has invalid permissions'
  - 'could not create lock file "postmaster.pid": {why}'
  - 'could not open file "{path}postmaster.pid": {why}'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - 'initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Operation not permitted'
    - 'initdb: error: could not access directory "/var/lib/postgresql/data": Permission denied'
    - 'initdb: error: could not create directory "/var/lib/postgresql/data/pgdata": Permission denied'
    - 'initdb: error: could not create directory "/var/lib/postgresql/data/pgdata": Read-only file system'
    - 'initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Read-only file system'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  data directory "/var/lib/postgresql/data" has wrong ownership'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  data directory "/var/lib/postgresql/data" has invalid permissions'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  could not create lock file "postmaster.pid": Permission denied'
    - 'postgres: could not open file "/var/lib/postgresql/data/postmaster.pid": Permission denied'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
