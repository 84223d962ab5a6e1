# A complaint in the last line counts only if the program never served.
- run: logtriage ./never-served/paste.log --width 1000 --format terminal
  output:
    has: ends its log with an error
- run: logtriage ./served/paste.log --width 1000 --format terminal
  output:
    lacks: ends its log with an error
