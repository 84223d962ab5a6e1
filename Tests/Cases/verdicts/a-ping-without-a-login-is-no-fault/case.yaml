# `mysqladmin ping -h HOST` logs in as the system's user; an application's user is another matter.
- run: logtriage ./ping.log --width 200
  status: 0
- run: logtriage ./client.log --width 200
  status: 1
