# An input/output error means damage only if it names a file.
- run: logtriage ./file
  output:
    has: data-damaged
- run: logtriage ./no-file
  output:
    lacks: data-damaged
