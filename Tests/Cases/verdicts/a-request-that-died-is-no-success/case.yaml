# PHP answers with 200 after a fatal error. Only a later success of that route ends the fault.
- run: logtriage ./died --width 1000
  status: 1
  output:
    begins: FAULTY
    has: no tariff
- run: logtriage ./died/logs/www.log --width 1000
  status: 1
  output:
    begins: FAULTY
- run: logtriage ./other-pages --width 1000
  status: 1
  output:
    begins: FAULTY
- run: logtriage ./repeated --width 1000
  status: 0
- run: logtriage ./caught
  first-line:
    lacks: FAULTY
