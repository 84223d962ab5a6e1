# A client that works once its peer has started is healthy.
- run: logtriage ./working
  output:
    begins: HEALTHY
- run: logtriage ./silent
  first-line:
    lacks: HEALTHY
