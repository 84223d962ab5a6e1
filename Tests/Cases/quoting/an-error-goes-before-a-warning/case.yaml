# A known warning leads only where the error after it gives no reason.
- run: logtriage ./exception.log --width 300
  first-line:
    has: the drawer is jammed
- run: logtriage ./plain.log --width 300
  output:
    has: Connection refused
