# The noise of healthy programs counts if it is fatal and ends the log.
- run: logtriage ./last --brief
  status: 1
- run: logtriage ./then-ready --brief
  status: 0
