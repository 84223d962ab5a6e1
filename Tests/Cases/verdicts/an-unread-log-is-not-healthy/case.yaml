# Only a health check speaks for a service whose log is missing or cannot be read.
- run: logtriage ./web.log ./none.json
  status: 3
  first-line:
    begins: UNKNOWN
    has: mail
- run: logtriage ./web.log ./kept.json
  status: 3
- run: logtriage ./web.log ./checked.json
  status: 0
  first-line:
    begins: HEALTHY
- run: logtriage ./web.log ./none.json --ignore container/log-unreadable
  status: 0
