# In a server, only a result that names the failed task, and nothing else, clears its exception.
- run: logtriage ./sent.log
  status: 0
- run: logtriage ./job-finished.log
  status: 0
- run: logtriage ./page-opened.log
  status: 1
- run: logtriage ./page-loaded.log
  status: 1
- run: logtriage ./loaded-for-page.log
  status: 1
- run: logtriage ./only-started.log
  status: 1
- run: logtriage ./other-job.log
  status: 1
- run: logtriage ./page-failed.log
  status: 1
