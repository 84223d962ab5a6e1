# A rule's advice needs neither project files nor a known reason at the end of its message.
- run: logtriage ./distinctive.log --patterns ./rules
  output:
    has: 'hint: till prints this message'
- run: logtriage ./common.log --patterns ./rules
  output:
    lacks: 'drawer'
- run: logtriage ./routine.log --patterns ./rules
  output:
    has: 'Load the prices'
- run: logtriage ./proxy.log
  output:
    has: 'fix:'
- run: logtriage ./proxy.log
  output:
    has: 'docker ps --all'
