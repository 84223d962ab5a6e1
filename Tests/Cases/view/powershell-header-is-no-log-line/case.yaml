# PowerShell's header belongs to the terminal, is no error, and shows no part of a secret.
- run: logtriage view ./saved.log
  output:
    has: terminal | + docker logs api
    lacks: hiddenPw
- run: logtriage view ./saved.log --errors
  output:
    has: no login
    lacks: NativeCommandError
- run: logtriage view ./saved.log --service=saved
  output:
    has: no login
    lacks: NativeCommandError
- run: logtriage view ./saved.log --where=level=error
  output:
    has: no login
    lacks: NativeCommandError
