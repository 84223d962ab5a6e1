# The innermost exception outranks a warning that repeats it.
- run: logtriage ./night.log --width 1000
  first-line:
    has: Connection refused
