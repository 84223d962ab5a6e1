# An error without a host takes it from the failure before.
- run: logtriage ./failed
  output:
    has: files.example.org
- run: logtriage ./done
  output:
    lacks: files.example.org
