# A restart does not correct code, so the advice stays until the failed request succeeds.
- run: logtriage ./untried.log --width 200
  status: 1
  output:
    has: Import or define total
- run: logtriage ./works.log --width 200
  status: 0
  output:
    lacks: Import or define total
- run: logtriage ./last-request.log --width 200
  status: 1
  output:
    has: Import or define total
