title: 'A password for PostgreSQL is wrong or missing'
severity: error
match:
  - 'password authentication failed for user "{user}"'
  - 'fe_sendauth: no password supplied'
  - 'client password must be a string'
proves: 'The client sends no password, or not the one that the role has.'
proves-not: 'Which of the two is the right one.'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  password authentication failed for user "shop"'
    - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: FATAL:  password authentication failed for user "shop"'
    - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: fe_sendauth: no password supplied'
    - 'Error: SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
