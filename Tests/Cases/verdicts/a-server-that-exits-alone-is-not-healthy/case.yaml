# Status 0 does not make the exit of a server harmless.
- run: logtriage ./alone.log --width 200
  status: 0
  first-line:
    begins: UNKNOWN
    has: shop has exited
# Somebody stopped this server, or the whole stack.
- run: logtriage ./on-request.log
  first-line:
    begins: HEALTHY
- run: logtriage ./together.log
  first-line:
    begins: HEALTHY
# A job is expected to exit.
- run: logtriage ./job.log
  first-line:
    begins: HEALTHY
