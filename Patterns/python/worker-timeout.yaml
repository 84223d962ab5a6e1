title: 'A gunicorn worker exceeded its timeout'
severity: error
match:
  - 'WORKER TIMEOUT (pid:{pid:int})'
proves-not: 'That memory ran out; the hint that gunicorn prints beside it is a guess.'
source: 'CPython and the named libraries'
examples:
  match:
    - '[2026-01-05 10:00:00 +0000] [1] [CRITICAL] WORKER TIMEOUT (pid:7)'
  no-match:
    - 'INFO:     Waiting for application startup.'
