# An error that the last build no longer has is not the headline.
- run: logtriage ./repaired.log --width 200
  status: 1
  first-line:
    has: Unexpected closing tag
    lacks: TS2307
- run: logtriage ./remaining.log --width 200
  status: 1
  first-line:
    has: TS2307
