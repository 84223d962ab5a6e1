# Two lines show the service and its exit.
- run: logtriage ./exit-3/paste.log --width 1000 --format terminal
  output:
    begins: "FAULTY  till has crashed: exit status 3"
- run: logtriage ./exit-0/paste.log --width 1000 --format terminal
  output:
    begins: UNKNOWN
