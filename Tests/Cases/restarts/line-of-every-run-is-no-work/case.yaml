# A line that each run writes is no work.
- run: logtriage ./paste.log --width 1000
  output:
    has: has crashed
