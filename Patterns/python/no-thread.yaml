title: 'Python cannot start another thread or process'
severity: error
match:
  - 'RuntimeError: can''t start new thread'
  - 'BlockingIOError: [Errno 11] Resource temporarily unavailable'
source: 'CPython and the named libraries'
examples:
  match:
    - 'RuntimeError: can''t start new thread'
    - 'BlockingIOError: [Errno 11] Resource temporarily unavailable'
  no-match:
    - 'INFO:     Waiting for application startup.'
