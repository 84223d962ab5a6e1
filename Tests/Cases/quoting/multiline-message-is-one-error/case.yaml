# A message of several lines is one error.
- run: logtriage ./continued/night.log --width 1000
  output:
    has: "for Till: coins"
- run: logtriage ./unrelated/night.log --width 1000
  output:
    lacks: "for Till: coins"
