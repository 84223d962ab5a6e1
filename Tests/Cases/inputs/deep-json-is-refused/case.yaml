# A file that is nested beyond the limit may be the one that shows the fault.
- run: logtriage ./deep
  status: 3
  errors:
    has: levels deep
- run: logtriage ./flat
  status: 0
