# A truncation leaves NUL bytes before the next line; a file without lines stays binary.
- run: logtriage ./till.log
  status: 1
  output:
    has: [permission denied, NUL bytes]
- run: logtriage ./pages.log
  status: 3
  errors:
    has: binary content
