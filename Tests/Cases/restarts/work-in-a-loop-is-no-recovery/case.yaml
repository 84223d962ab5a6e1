# A crash loop that works in each run has not recovered.
- run: logtriage ./paste.log --width 1000
  output:
    begins: FAULTY
