# The log begins in the middle of a trace; only the whole error after it is listed and quoted.
- run: logtriage ./sweeper.log --width 300
  first-line:
    has: [PostgresException, parcel_queue]
  output:
    lacks: End of stack trace
- run: logtriage errors ./sweeper.log
  output:
    has: PostgresException
    lacks: [End of stack trace, Exception data]
