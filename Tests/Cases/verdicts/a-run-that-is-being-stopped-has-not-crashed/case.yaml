# An exit during a shutdown is no crash, unless an error has caused the shutdown.
- run: logtriage ./killed.log --width 1000
  status: 0
  output:
    lacks: crashed
- run: logtriage ./signal.log --width 1000
  status: 0
  output:
    lacks: crashed
- run: logtriage ./at-work.log --width 1000
  status: 1
  output:
    has: crashed
- run: logtriage ./after-error.log --width 1000
  status: 1
  output:
    begins: FAULTY
- run: logtriage ./setting.log --width 1000
  status: 1
  output:
    has: crashed
