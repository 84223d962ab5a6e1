# A job has no ready line. Its last run works if it gets further than the earlier ones, and finishes without an error.
- run: logtriage ./completed.log
  status: 0
- run: logtriage ./heading.log
  status: 0
- run: logtriage ./exit-0.log
  status: 0
- run: logtriage ./unfinished.log
  status: 1
- run: logtriage ./failed-again.log
  status: 1
- run: logtriage ./prepared.log
  status: 1
- run: logtriage ./other-work.log
  status: 1
# A row that repeats in a banner begins no run.
- run: logtriage ./banner.log
  first-line:
    begins: UNKNOWN
- run: logtriage ./error-between-rows.log
  status: 1
