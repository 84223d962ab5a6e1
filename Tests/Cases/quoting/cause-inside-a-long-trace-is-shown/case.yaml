# A cause in the middle of a long trace is shown.
- run: logtriage ./paste.log --width 1000 --format terminal
  output:
    has: ["paste.log:33\n", "UnknownHostException: ledger"]
