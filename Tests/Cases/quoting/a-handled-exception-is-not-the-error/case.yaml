# A cache miss that was caught says nothing; a refused connection that was caught explains what follows.
- run: logtriage ./miss.log --width 200
  output:
    has: the ledger is closed
    lacks: kiosk
- run: logtriage ./refused.log --width 200
  output:
    has: Connection refused
