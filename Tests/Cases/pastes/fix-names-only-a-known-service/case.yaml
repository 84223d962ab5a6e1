# A fix names a service only if the log gives its name.
- run: logtriage ./bare/paste.log --width 1000 --format terminal
  output:
    has: recreate the service
- run: logtriage ./prefixed/paste.log --width 1000 --format terminal
  output:
    has: recreate till
