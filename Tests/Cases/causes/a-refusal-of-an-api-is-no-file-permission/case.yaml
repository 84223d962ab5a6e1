# An API that answers PERMISSION_DENIED says nothing about the owner of a file.
- run: logtriage ./api.log --json
  output:
    lacks: path-not-permitted
- run: logtriage ./file.log --json
  output:
    has: path-not-permitted
