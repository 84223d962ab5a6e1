# An error that goes on outranks one that stopped.
- run: logtriage ./stopped --width 1000
  first-line:
    lacks: refused
- run: logtriage ./ongoing --width 1000
  first-line:
    has: refused
