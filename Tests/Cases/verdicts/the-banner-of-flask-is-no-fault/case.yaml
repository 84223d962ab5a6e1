# Flask names 127.0.0.1 also when it listens on all addresses.
- run: logtriage ./all.log
  status: 0
- run: logtriage ./loopback.log
  status: 1
