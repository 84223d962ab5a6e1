# A program measures its memory whether it reaches its database or not.
- run: logtriage ./gauge.log
  status: 1
- run: logtriage ./work.log
  status: 0
