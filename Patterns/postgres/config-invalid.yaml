title: 'A PostgreSQL setting is invalid or cannot be read'
severity: error
match:
  - 'unrecognized configuration parameter "{parameter}"'
  - 'configuration file "{path}" contains errors'
  - 'could not access the server configuration file "{path}"'
  - 'invalid value for parameter "{parameter}"'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] LOG:  unrecognized configuration parameter "max_conections" in file "/etc/postgresql.conf" line 3'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  configuration file "/etc/postgresql.conf" contains errors'
    - 'postgres: could not access the server configuration file "/etc/postgresql.conf": No such file or directory'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  invalid value for parameter "shared_buffers": "lots"'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
