# A complaint in the last line counts only if the program never served.
- run: logtriage ./never-served/paste.log --width 1000 --format terminal
  output:
    has: logged a possible problem at the end of its log
- run: logtriage ./served/paste.log --width 1000 --format terminal
  output:
    lacks: logged a possible problem at the end of its log
