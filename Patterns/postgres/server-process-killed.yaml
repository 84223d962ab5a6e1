title: 'A PostgreSQL server process was killed by a signal'
severity: warning
match:
  - 'server process (PID {pid:int}) was terminated by signal {signal:int}'
proves: 'One backend died; all others were restarted.'
proves-not: 'Who sent the signal: it may be the kernel, for lack of memory, or a person.'
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] LOG:  server process (PID 51) was terminated by signal 9: Killed'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
