title: 'Redis refuses writes because it cannot save to disk'
severity: error
match:
  - 'MISCONF Redis is configured to save RDB snapshots'
  - 'MISCONF Errors writing to the AOF file'
also: [app/no-space]
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - 'redis.exceptions.ResponseError: MISCONF Redis is configured to save RDB snapshots, but it''s currently unable to persist to disk.'
    - 'MISCONF Errors writing to the AOF file: No space left on device'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
