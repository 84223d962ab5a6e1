title: 'No superuser password is set for the new database'
severity: error
match:
  - 'Database is uninitialized and superuser password is not specified'
source: 'docker-library/postgres docker-entrypoint.sh'
examples:
  match:
    - 'Error: Database is uninitialized and superuser password is not specified.'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
