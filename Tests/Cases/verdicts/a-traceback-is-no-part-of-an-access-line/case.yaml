# An access line has a time and no level, but the traceback after it belongs to other work.
- run: logtriage ./between-successes.log --width 200
  status: 1
  output:
    has: '.log: ZeroDivisionError'
- run: logtriage ./second-fault.log --width 200
  status: 1
  output:
    has: fails with ZeroDivisionError
    lacks: fails with KeyError
