# Neither the empty host nor the port of web has a part in this error; a request has passed from web to app.
- run: logtriage .
  status: 1
  first-line:
    has: ZeroDivisionError
  output:
    lacks: ["8070", Set DB_HOST]
