# A health check that logs in as root gets a better one; a client with its error does not.
- run: logtriage ./root/paste.log --width 1000
  output:
    has: each health check (use pg_isready -U
- run: logtriage ./other-role/paste.log --width 1000
  output:
    lacks: each health check (use pg_isready -U
- run: logtriage ./client/paste.log --width 1000
  output:
    lacks: at each health check
