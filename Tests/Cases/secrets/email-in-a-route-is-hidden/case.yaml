# An email address in a route is hidden.
- run: logtriage stats .
  output:
    has: /users/
    lacks: jane
