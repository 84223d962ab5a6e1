title: 'All Redis connections are in use'
severity: error
match:
  - 'max number of clients reached'
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - 'redis.exceptions.ConnectionError: max number of clients reached'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
