# The error that proves a cause is quoted and not denied.
- run: logtriage . --width 400
  output:
    has: "| ERROR OOM command not allowed"
    lacks: Not the cause
