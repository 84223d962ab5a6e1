# Compose's line is the answer, unless the service has logged an error.
- run: logtriage ./warning.log --width 300
  status: 1
  first-line:
    has: tides is unhealthy
- run: logtriage ./error.log --width 300
  status: 1
  output:
    has: Permission denied
