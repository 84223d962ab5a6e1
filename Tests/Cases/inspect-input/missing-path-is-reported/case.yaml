# A path that does not exist is reported.
- run: logtriage inspect-input /nonexistent/x
  status: 3
  output:
    has: No such file or directory
