# A file that Compose refuses is a fault.
- run: logtriage ./undeclared --brief
  status: 1
- run: logtriage ./declared --brief
  status: 0
