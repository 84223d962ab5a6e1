# Refusals before the broker is ready are over once the client works; later ones are not.
- run: logtriage ./early.log
  status: 0
- run: logtriage ./late.log --width 1000
  status: 1
  output:
    has: last at 10:02:30
