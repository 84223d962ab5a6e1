title: 'The data directory does not fit this PostgreSQL'
severity: error
match:
  - 'The data directory was initialized by PostgreSQL version {old:word}, which is not compatible with this version {new:word}'
  - 'database files are incompatible with server'
  - 'these Docker images are configured to store database data in a'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] DETAIL:  The data directory was initialized by PostgreSQL version 14, which is not compatible with this version 15.20 (Debian 15.20-0+deb12u1).'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  database files are incompatible with server'
    - 'Error: in 18+, these Docker images are configured to store database data in a'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
