# Refused connections at the start are over once work follows.
- run: logtriage ./silent --width 1000
  first-line:
    has: connection refused
- run: logtriage ./working --width 1000
  first-line:
    lacks: connection refused
