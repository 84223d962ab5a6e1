# The ready line of another program does not end a start.
- run: logtriage ./loop.log --width 1000
  status: 1
  output:
    begins: FAULTY
    has: unpacking the price lists
- run: logtriage ./further.log --width 1000
  status: 0
  output:
    begins: HEALTHY
- run: logtriage ./task.log --width 1000
  status: 0
  output:
    lacks: FAULTY
