# The traceback is api's, so the headline must not say that db fails with it.
- run: logtriage .
  status: 1
  first-line:
    has: not running
    lacks: OperationalError
