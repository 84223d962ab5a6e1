# HAProxy logs no "is UP" after a reload.
- run: logtriage ./repaired.log
  status: 0
  output:
    lacks: [FAULTY]
- run: logtriage ./still-down.log
  status: 1
  first-line:
    begins: FAULTY  proxy
