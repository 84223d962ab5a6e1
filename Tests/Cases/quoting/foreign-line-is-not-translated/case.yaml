# A line in another language is quoted as written.
- run: logtriage .
  output:
    has: "/data/x: Keine Berechtigung"
    lacks: "x: Permission"
