# Only the JSON around a single message is left out.
- run: logtriage ./one.log --width 400
  output:
    has: the ledger is sealed
    lacks: '{"error"'
- run: logtriage ./two.log --width 400
  output:
    has: [the ledger is sealed, the till is closed]
