# A proxy that cannot reach its server still logs each request that arrives.
- run: logtriage ./arrivals.log
  status: 1
  output:
    has: ECONNREFUSED
- run: logtriage ./answers.log
  status: 0
