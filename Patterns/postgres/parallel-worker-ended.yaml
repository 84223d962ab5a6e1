title: 'PostgreSQL stops the parallel workers of a failed query'
severity: neutral
match:
  - 'terminating background worker "parallel worker" due to administrator command'
  - 'could not map dynamic shared memory segment'
  - 'could not attach to dynamic shared area'
proves: 'A parallel query ended before its workers did.'
proves-not: 'Why it ended: the query''s own error line says that.'
source: 'postgres/postgres src/backend/access/transam/parallel.c @REL_16, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.586 UTC [53] FATAL:  terminating background worker "parallel worker" due to administrator command'
    - '2026-01-05 10:00:00.615 UTC [58] ERROR:  could not map dynamic shared memory segment'
    - '2026-01-05 10:00:00.595 UTC [55] ERROR:  could not attach to dynamic shared area'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
