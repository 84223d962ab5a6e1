# A fix that only repeats the headline is left out.
- run: logtriage ./paste.log --width 1000 --format terminal
  output:
    begins: FAULTY
    lacks: does not have this bug
