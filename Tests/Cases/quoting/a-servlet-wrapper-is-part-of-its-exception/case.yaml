# Tomcat's line, a blank line and the root cause are one error, which the innermost message names.
- run: logtriage ./kiln.log --width 300
  status: 1
  first-line:
    has: Syntax error in SQL statement
    lacks: Servlet.service
