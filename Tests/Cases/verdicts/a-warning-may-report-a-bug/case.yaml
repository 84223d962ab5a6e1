# A bug that is logged as a warning counts until a request is answered.
- run: logtriage ./unanswered.log --width 1000
  status: 1
  output:
    has: no attribute 'find'
- run: logtriage ./answered.log
  status: 0
- run: logtriage ./other-warning.log
  status: 0
