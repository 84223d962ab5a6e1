# A server that has lost one connection is not why its client fails. One that has run out of memory may be.
- run: logtriage ./broken-pipe.log
  status: 1
  first-line:
    begins: FAULTY  worker
- run: logtriage ./reset.log
  status: 1
  first-line:
    begins: FAULTY  worker
- run: logtriage ./no-memory.log
  status: 1
  first-line:
    begins: FAULTY  api
