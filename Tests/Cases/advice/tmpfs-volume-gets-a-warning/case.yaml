# A data volume in memory gets a warning.
- run: logtriage ./memory --json
  output:
    has: db is on a tmpfs
- run: logtriage ./disk --json
  output:
    lacks: db is on a tmpfs
