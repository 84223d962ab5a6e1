# `errors` and `stats` read what `analyze` reads.
- run: logtriage errors ./build.log
  status: 0
  output:
    has: Unable to locate package tillctl
- run: logtriage stats ./build.log
  status: 0
