# Of two addresses, the one that still fails is named.
- run: logtriage . --width 1000
  output:
    has: ":7100"
    lacks: ":7000"
