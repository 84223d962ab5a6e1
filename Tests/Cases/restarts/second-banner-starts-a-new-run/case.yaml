# A second banner leaves the error of the first run behind.
- run: logtriage ./two-runs/paste.log --width 1000 --format terminal
  first-line:
    lacks: day.db
- run: logtriage ./one-run/paste.log --width 1000 --format terminal
  first-line:
    has: day.db
