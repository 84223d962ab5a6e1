# The work of another replica is no new run.
- run: logtriage ./paste.log --width 1000
  output:
    begins: FAULTY
