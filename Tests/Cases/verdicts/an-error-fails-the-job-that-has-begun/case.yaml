# APScheduler logs no duration, so its line about the start tells whether an error is the job's.
- run: logtriage ./during.log --width 1000
  status: 1
  output:
    has: 4 failed jobs
- run: logtriage ./before.log --verbose --width 1000
  output:
    has: 4 jobs, none failed
