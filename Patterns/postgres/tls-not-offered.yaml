title: 'A client requires TLS, but PostgreSQL has it off'
severity: error
match:
  - 'server does not support SSL, but SSL was required'
  - 'The server does not support SSL connections'
  - 'SSL is not enabled on the server'
  - 'The server does not support SSL.'
  - 'server refused TLS connection'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: server does not support SSL, but SSL was required'
    - 'Error: The server does not support SSL connections'
    - 'panic: pq: SSL is not enabled on the server'
    - 'org.postgresql.util.PSQLException: The server does not support SSL.'
    - 'failed to connect to `host=db user=app database=app`: tls error (server refused TLS connection)'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
