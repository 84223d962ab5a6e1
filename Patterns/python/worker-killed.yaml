title: 'A gunicorn worker was killed'
severity: warning
match:
  - 'was sent SIGKILL! Perhaps out of memory?'
proves-not: 'That memory ran out: gunicorn itself kills a worker that is over its timeout.'
source: 'CPython and the named libraries'
examples:
  match:
    - '[2026-01-05 10:00:00 +0000] [1] [ERROR] Worker (pid:7) was sent SIGKILL! Perhaps out of memory?'
  no-match:
    - 'INFO:     Waiting for application startup.'
