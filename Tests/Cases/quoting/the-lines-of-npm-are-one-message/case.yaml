# The first line that states something leads, and codes, paths and usage text are no errors of their own.
- run: logtriage ./usage.log --width 200
  first-line:
    has: The drawer is locked
- run: logtriage errors ./usage.log
  output:
    has: The drawer is locked
    lacks: [A complete log, aliases]
- run: logtriage ./script.log --width 200
  output:
    lacks: npm error path
- run: logtriage ./silent.log --width 200
  first-line:
    has: npm reports that a script has failed, but not why
