# A backend stays down until one of its own servers is up. Without times, the lines give the order.
- run: logtriage ./other-up.log
  status: 1
- run: logtriage ./other-up-without-times.log
  status: 1
- run: logtriage ./both-up.log
  status: 0
- run: logtriage ./both-up-without-times.log
  status: 0
