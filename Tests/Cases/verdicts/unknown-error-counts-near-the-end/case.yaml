# One unknown error of a server counts only near the end of its log.
- run: logtriage ./last --brief
  status: 1
- run: logtriage ./then-work --brief
  status: 0
