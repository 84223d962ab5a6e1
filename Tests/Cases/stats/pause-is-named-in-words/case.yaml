# A gap between requests says what is missing; steady requests have none.
- run: logtriage stats .
  output:
    has: "10:00:09 to 10:01:10 UTC: no requests"
- run: logtriage stats . --until 10:00:30
  output:
    lacks: no requests
