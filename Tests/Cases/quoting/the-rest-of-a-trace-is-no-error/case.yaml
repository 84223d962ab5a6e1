# The log begins in the middle of a trace; only the whole error after it is listed and quoted.
- run: logtriage ./sweeper.log --width 300
  output:
    has: parcel_queue
    lacks: End of stack trace
- run: logtriage errors ./sweeper.log --width 300
  output:
    has: PostgresException
    lacks: [End of stack trace, Exception data]
