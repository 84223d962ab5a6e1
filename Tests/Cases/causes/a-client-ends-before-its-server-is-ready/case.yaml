# In logs alone, the port tells which server refused; a client that went on has not given up.
- run: logtriage ./ended.log --json
  status: 1
  output:
    has: docker/start-order
- run: logtriage ./went-on.log --json
  output:
    lacks: gave-up-before-peer
