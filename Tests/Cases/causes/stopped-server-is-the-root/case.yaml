# A stopped server is the root of its client's errors.
- run: logtriage ./paste.log --width 1000
  output:
    begins: FAULTY  web
