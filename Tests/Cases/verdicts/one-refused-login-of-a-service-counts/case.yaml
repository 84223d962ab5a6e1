# Only the database logs the refusal. It counts until the client's request succeeds, unless it came from outside the stack.
- run: logtriage ./refused --width 1000
  status: 1
  output:
    has: Access denied
- run: logtriage ./repeated --width 1000
  status: 0
- run: logtriage ./stranger --width 1000
  status: 0
