# A client that is refused with TLS too has no TLS mismatch.
- run: logtriage ./plain
  output:
    has: tls-mismatch
- run: logtriage ./both
  output:
    lacks: tls-mismatch
