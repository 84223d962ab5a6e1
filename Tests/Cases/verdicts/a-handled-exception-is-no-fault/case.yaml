# An exception is handled if the application has caught it, and its request has succeeded.
- run: logtriage ./own-log.log --width 1000
  status: 0
  output:
    begins: HEALTHY
- run: logtriage ./proxy.log --width 1000
  status: 0
  output:
    begins: HEALTHY
- run: logtriage ./failed.log --width 1000
  status: 1
- run: logtriage ./rpc.log --width 1000
  status: 1
- run: logtriage ./no-request.log --width 1000
  status: 1
