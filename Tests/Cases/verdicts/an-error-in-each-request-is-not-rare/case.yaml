# Many ordinary lines do not outweigh an error that every request of a route has brought.
- run: logtriage ./each.log --width 1000
  status: 1
  output:
    has: is not offered
- run: logtriage ./some.log
  status: 0
# A restart alone does not end it.
- run: logtriage ./restarted.log
  status: 1
- run: logtriage ./repaired.log
  status: 0
