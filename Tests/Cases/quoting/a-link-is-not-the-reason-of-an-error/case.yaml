# A long error keeps its first sentences in the headline, unless its reason stands at its end.
- run: logtriage ./link.log --width 400
  first-line:
    has: the name "root" is forbidden
    lacks: https
- run: logtriage ./reason.log --width 400
  first-line:
    has: the ledger is sealed
