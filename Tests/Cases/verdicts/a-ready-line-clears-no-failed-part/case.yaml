# A part that has failed to start stays a fault, unless it was tried again.
- run: logtriage ./gave-up.log --width 1000
  status: 1
  output:
    has: parsec
- run: logtriage ./retried.log --width 1000
  status: 0
