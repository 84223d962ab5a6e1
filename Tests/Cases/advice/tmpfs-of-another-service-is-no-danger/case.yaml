# A volume in memory is no danger of a fix that leaves its service alone.
- run: logtriage ./same --json
  output:
    has: [Raise proxy_read_timeout, "proxy is on a tmpfs: a stop"]
- run: logtriage ./other --json
  output:
    has: Raise proxy_read_timeout
    lacks: "db is on a tmpfs: a stop"
