title: 'The PostgreSQL data directory is locked'
severity: error
match:
  - 'lock file "postmaster.pid" already exists'
  - 'pre-existing shared memory block'
  - 'lock file "{path}" is empty'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  lock file "postmaster.pid" already exists'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  pre-existing shared memory block (key 5432001, ID 0) is still in use'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  lock file "postmaster.pid" is empty'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
