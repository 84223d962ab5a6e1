# The client has reached this port, so it is not what the error is about.
- run: logtriage .
  output:
    has: ECONNREFUSED
    lacks: PORT=8080
