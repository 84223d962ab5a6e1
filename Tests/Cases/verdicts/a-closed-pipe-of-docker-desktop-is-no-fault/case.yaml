# Docker's client on Windows logs this line when it closes a connection of its own.
- run: logtriage ./pipe.log
  status: 0
- run: logtriage ./client.log
  status: 1
