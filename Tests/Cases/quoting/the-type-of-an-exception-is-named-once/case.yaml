# Ruby repeats the type behind the message. Other words in brackets belong to the message.
- run: logtriage ./repeated.log --width 200
  first-line:
    has: 'LedgerError: cannot open'
    lacks: (LedgerError)
- run: logtriage ./other.log --width 200
  first-line:
    has: (sealed)
