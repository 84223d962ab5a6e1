# The row of a request hides the secrets in its query.
- run: logtriage view . --where status=200
  output:
    has: /b?password=
    lacks: hidden
- run: logtriage view . --json --where status=200
  output:
    has: /b?password=
    lacks: hidden
