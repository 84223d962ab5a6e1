# A line with the level of an error is no banner.
- run: logtriage ./paste.log --width 1000 --format terminal
  first-line:
    has: day.db
