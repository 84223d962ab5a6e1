# The late lines of a crash are no new run.
- run: logtriage ./paste.log --width 1000
  output:
    has: has crashed
