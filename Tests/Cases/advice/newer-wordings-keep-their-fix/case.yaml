# The current wordings of Docker's client and Elasticsearch's launcher get the fix of the older ones.
- run: logtriage ./tcp.log --width 400
  output:
    has: docker:dind
- run: logtriage ./socket.log --width 400
  output:
    lacks: docker:dind
- run: logtriage ./killed.log --width 400
  output:
    has: ES_JAVA_OPTS
- run: logtriage ./refused.log --width 400
  output:
    lacks: ES_JAVA_OPTS
