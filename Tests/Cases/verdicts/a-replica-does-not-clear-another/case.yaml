# The successes of api-2 do not repair api-1, unless api-2 has taken its place.
- run: logtriage ./both-running.log
  status: 1
  first-line:
    begins: FAULTY  api
- run: logtriage ./replaced.log
  status: 0
