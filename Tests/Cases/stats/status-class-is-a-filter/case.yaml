# A class of statuses is a filter.
- run: logtriage stats . --where status=5xx
  output:
    has: /a
    lacks: /b
