# Listening on a port for metrics clears no error.
- run: logtriage ./metrics --brief
  status: 1
- run: logtriage ./shop --brief
  status: 0
