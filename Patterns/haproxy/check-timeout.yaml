title: "HAProxy's health check times out or fails in TLS"
severity: warning
match:
  - 'Server {server:path} is DOWN, reason: Layer4 timeout'
  - 'Server {server:path} is DOWN, reason: Layer7 timeout'
  - 'Server {server:path} is DOWN, reason: Layer6 invalid response'
source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
examples:
  match:
    - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer4 timeout, check duration: 2001ms.'
    - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer7 timeout, check duration: 2001ms.'
    - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer6 invalid response, check duration: 1ms.'
  no-match:
    - '[NOTICE]   (1) : New worker (8) forked'
