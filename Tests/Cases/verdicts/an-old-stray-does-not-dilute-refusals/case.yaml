# An idle connection got 408 before the successes. That does not put them among the later refusals.
- run: logtriage ./refused.log
  status: 1
  first-line:
    begins: FAULTY  web
  output:
    lacks: [linked in]
- run: logtriage ./served-again.log
  status: 0
# Other lines between the refusals are no successes either.
- run: logtriage ./seldom.log
  status: 1
