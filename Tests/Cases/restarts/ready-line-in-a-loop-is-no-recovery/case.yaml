# A ready line does not clear an error that has followed each earlier one.
- run: logtriage ./three-crashes --brief
  status: 1
- run: logtriage ./one-crash --brief
  status: 0
