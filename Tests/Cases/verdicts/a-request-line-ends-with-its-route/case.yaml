# A line that has the level error only for its status is judged as that request.
- run: logtriage ./over.log
  status: 0
  output:
    lacks: keeps
- run: logtriage ./open.log
  status: 1
