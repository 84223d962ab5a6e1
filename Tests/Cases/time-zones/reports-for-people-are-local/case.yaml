# Every form for people has the chosen zone, and every form for programs has UTC.
- run: logtriage . --timezone Europe/Berlin --verbose
  output: &local
    has: [CEST, "01:10:"]
    lacks: [UTC, " 23:10:"]
- run: logtriage . --timezone Europe/Berlin --format markdown
  output: *local
- run: logtriage . --timezone Europe/Berlin --format html
  output: *local
- run: logtriage errors . --timezone Europe/Berlin
  output:
    has: "01:10:46"
- run: logtriage stats . --timezone Europe/Berlin
  output: *local
- run: logtriage . --timezone Europe/Berlin --since 01:10:10 --json --reproducible
  output:
    has: "2026-07-01T23:10:10Z"
    lacks: [CEST, "01:10:"]
