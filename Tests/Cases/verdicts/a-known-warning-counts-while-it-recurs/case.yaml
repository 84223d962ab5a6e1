# A warning that a failure rule knows is shown with its fix, and rules out HEALTHY while it recurs.
- run: logtriage ./twice.log --width 200
  status: 1
  output:
    has: CSRF_TRUSTED_ORIGINS
- run: logtriage ./once.log --width 200
  status: 0
  output:
    has: CSRF_TRUSTED_ORIGINS
- run: logtriage ./unknown.log --width 200
  status: 0
