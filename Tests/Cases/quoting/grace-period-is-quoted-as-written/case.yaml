# A short grace period is quoted as written.
- run: logtriage . --json
  output:
    has: "stop_grace_period: 3s"
