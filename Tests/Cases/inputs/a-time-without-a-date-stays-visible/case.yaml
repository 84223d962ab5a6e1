# Such a time fills no column and selects nothing, which a warning says.
- run: logtriage view ./clock.log
  output:
    has: 08:00:09.120 opened
  errors:
    lacks: timestamps
- run: logtriage view ./clock.log --since 09:00
  errors:
    has: no timestamps with a full date
