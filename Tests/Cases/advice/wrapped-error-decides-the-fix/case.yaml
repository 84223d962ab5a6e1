# A line that can wrap any error gets the fix of the wrapped error.
- run: logtriage ./file/paste.log --width 1000 --format terminal
  output:
    has: GITEA__database__PATH
- run: logtriage ./network/paste.log --width 1000 --format terminal
  output:
    has: GITEA__database__HOST
