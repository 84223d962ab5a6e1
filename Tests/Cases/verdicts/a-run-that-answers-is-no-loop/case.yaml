# Starts without times may be days apart. A warning after the last answer does not end that run.
- run: logtriage ./warning.log
  status: 0
- run: logtriage ./crash.log
  status: 1
  output:
    has: keeps crashing
