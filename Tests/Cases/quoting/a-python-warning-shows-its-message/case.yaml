# The path of the library would fill the row.
- run: logtriage ./long.log --width 80
  output:
    has: 'UserWarning: the ledger format'
    lacks: site-packages
# A path that fits is kept.
- run: logtriage ./short.log --width 80
  output:
    has: '/app/till.py:64: UserWarning'
