# --sort decides which rows --top keeps, and which service comes first.
- run: logtriage stats ./timed --sort duration --top 1
  output:
    has: ["highest p95 first, 2026-01-01 10:00:00 to 10:00:07 UTC\n\nweb ", /export, /busy]
    lacks: [/broken, /home]
  errors:
    is: ""
- run: logtriage stats ./timed --sort failures --top 1 --json
  output:
    has: /broken
    lacks: [/once, /busy]
- run: logtriage stats ./timed --sort count --top 1
  output:
    has: [/busy, /home]
    lacks: /broken
- run: logtriage stats ./timed --top 1
  output:
    has: ["UTC\n\napi ", /broken]
- run: logtriage stats ./untimed.log --sort duration
  errors:
    has: these lines have no durations
- run: logtriage stats ./timed --sort speed
  status: 2
  errors:
    has: count, failures, duration
