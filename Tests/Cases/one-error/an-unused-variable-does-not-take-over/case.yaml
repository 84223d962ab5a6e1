# The port in a variable of web is wrong, but the only error is that of app, about its database.
- run: logtriage .
  status: 1
  first-line:
    has: [app, DB_HOST is empty]
  output:
    has: Set DB_HOST to db
    lacks: "8070"
