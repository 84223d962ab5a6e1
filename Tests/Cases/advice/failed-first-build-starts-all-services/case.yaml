# After a failed first build, the other services have not started either.
- run: logtriage ./with-database --width 1000
  output:
    has: at a first start, repeat your up command
- run: logtriage ./alone --width 1000
  output:
    has: build and recreate worker
    lacks: first start
