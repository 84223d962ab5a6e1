# A name with an address behind it has been resolved.
- run: logtriage ./refused.log
  output:
    lacks: [host name, kafka-connect]
- run: logtriage ./unresolved.log
  status: 1
  output:
    has: [kafkaa, host name]
