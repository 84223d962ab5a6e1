# A route's 404s are counted apart from its other responses, and may be the later ones.
- run: logtriage ./corrected.log --verbose
  output:
    has: got 404
    lacks: the last request
- run: logtriage ./failing.log --verbose
  output:
    has: got 500
