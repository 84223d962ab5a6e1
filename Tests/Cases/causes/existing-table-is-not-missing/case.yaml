# A table that exists is not called missing.
- run: logtriage ./present/paste.log --width 1000 --format json
  output:
    has: "already exists: coins"
    lacks: "is missing: coins"
- run: logtriage ./absent/paste.log --width 1000 --format json
  output:
    has: "is missing: coins"
    lacks: "already exists: coins"
