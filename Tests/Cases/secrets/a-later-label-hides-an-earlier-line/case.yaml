# A password is hidden before the line that calls it one, also in the log of another service.
- run: logtriage view ./one.log
  output:
    has: hello <password-1>
    lacks: Zk82hhs71Q
- run: logtriage view ./api.log ./db.log --service api
  output:
    has: [hello <password-1>, order Ab12cde34F]
- run: logtriage view ./one.log --no-redact
  output:
    has: hello Zk82hhs71Q
