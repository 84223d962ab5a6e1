title: 'PostgreSQL listens on localhost'
severity: warning
match:
  - 'listening on IPv4 address "127.0.0.1", port {port:port}'
proves: 'listen_addresses names localhost; no other container can connect.'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] LOG:  listening on IPv4 address "127.0.0.1", port 5432'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
