# Only the engine knows whether this empty node has replaced one that held data.
- run: logtriage ./unmounted
  first-line:
    begins: UNKNOWN
  output:
    lacks: is lost
- run: logtriage ./mounted
  first-line:
    begins: HEALTHY
