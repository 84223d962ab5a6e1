title: 'No root password is set for the new database'
severity: error
match:
  - 'Database is uninitialized and password option is not specified'
source: 'docker-library/mariadb and docker-library/mysql docker-entrypoint.sh'
examples:
  match:
    - '2026-01-05 10:00:00+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified'
  no-match:
    - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'
