title: 'The database already existed, so POSTGRES_* had no effect'
severity: info
match:
  - 'Database directory appears to contain a database; Skipping initialization'
proves-not: 'That the variables have changed since the database was created.'
source: 'docker-library/postgres docker-entrypoint.sh'
examples:
  match:
    - 'PostgreSQL Database directory appears to contain a database; Skipping initialization'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
