# A kill beside the stop of a server is no crash.
- run: logtriage ./server/paste.log --width 1000
  output:
    lacks: has crashed
- run: logtriage ./job/paste.log --width 1000
  output:
    has: has crashed
