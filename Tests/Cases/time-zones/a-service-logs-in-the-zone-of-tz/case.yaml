# Times without a zone are those of the service's TZ, unless its image ignores that.
- run: logtriage ./compose.yaml ./local.log --since 10m
  status: 1
  output:
    has: [no template, "12:00:06"]
- run: logtriage view ./compose.yaml ./utc.log --service mail
  output:
    has: "12:00:06.000"
# Without the project, the filter may have dropped the errors.
- run: logtriage ./local.log --since 10m
  status: 3
  errors:
    has: sets TZ
- run: logtriage ./utc.log --since 10m
  errors:
    lacks: TZ
