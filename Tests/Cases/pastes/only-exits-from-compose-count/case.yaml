# An exit below lines without a prefix counts if Compose wrote it.
- run: logtriage ./container/paste.log --width 1000 --format terminal
  output:
    has: has crashed
- run: logtriage ./process/paste.log --width 1000 --format terminal
  output:
    lacks: has crashed
