# The run that logged it went on to answer, so it had started; health checks after a restart prove no repair.
- run: logtriage ./cut.log --width 200
  status: 1
- run: logtriage ./start.log --width 200
  status: 0
