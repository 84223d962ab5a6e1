# HAProxy logs no "is UP" after a reload or a restart.
- run: logtriage ./repaired.log
  status: 0
  output:
    lacks: [FAULTY]
- run: logtriage ./still-down.log
  status: 1
  first-line:
    begins: FAULTY  proxy
- run: logtriage ./restarted-without-times.log
  status: 0
- run: logtriage ./still-down-without-times.log
  status: 1
