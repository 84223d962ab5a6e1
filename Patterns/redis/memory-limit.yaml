title: 'Redis is at maxmemory and refuses writes'
severity: error
match:
  - 'OOM command not allowed when used memory'
proves-not: 'That the kernel killed something; this is Redis'' own limit.'
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - 'redis.exceptions.OutOfMemoryError: OOM command not allowed when used memory > ''maxmemory''.'
    - 'ReplyError: OOM command not allowed when used memory > ''maxmemory''.'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
