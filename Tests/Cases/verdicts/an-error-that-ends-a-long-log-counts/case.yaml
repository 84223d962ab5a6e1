# Without the engine's state, nothing shows that a program has survived its last line.
- run: logtriage ./last.log --width 1000
  status: 1
  first-line:
    has: [UNKNOWN, the prompt is longer]
- run: logtriage ./followed.log
  status: 0
# A warning shows no work.
- run: logtriage ./warned.log --width 1000
  status: 1
  first-line:
    has: [UNKNOWN, the prompt is longer]
