# An intact file that the server may not read must not be replaced.
- run: logtriage ./denied-6/redis.log
  status: 1
  output:
    has: [path-not-permitted, Keep the file]
    lacks: [backup, aof-corrupt]
- run: logtriage ./denied-7/redis.log
  status: 1
  output:
    has: [path-not-permitted, Keep the file]
    lacks: [backup, aof-corrupt]
- run: logtriage ./damaged/redis.log
  status: 1
  output:
    has: [backup]
