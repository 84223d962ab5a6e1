# A server's queries do not show that the code which raised an exception has run again.
- run: logtriage ./server.log
  status: 1
  first-line:
    begins: UNKNOWN
- run: logtriage ./no-exception.log
  status: 0
