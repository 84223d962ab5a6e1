title: 'PostgreSQL was asked for a database that does not exist'
severity: warning
match:
  - '] FATAL:  database "{database}" does not exist'
  - '@{} FATAL:  database "{database}" does not exist'
proves-not: 'That a client asked for it: a health check without -d asks for a database named after its user.'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  database "shop_prod" does not exist'
    - '2026-01-05 10:00:00.000 UTC [52] shop@shop_prod FATAL:  database "shop_prod" does not exist'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
