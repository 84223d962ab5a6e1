# Threads stand in brackets too; only the names of pods are services.
- run: logtriage ./threads.log --width 200
  status: 1
- run: logtriage ./pods.log --width 200
  first-line:
    has: till
