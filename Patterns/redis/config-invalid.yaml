title: 'The Redis configuration is invalid or unreadable'
severity: error
match:
  - 'FATAL CONFIG FILE ERROR'
  - 'Fatal error, can''t open config file ''{path}'''
unless:
  - 'Can''t chdir'
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***'
    - '1:C 05 Jan 2026 10:00:00.000 # Fatal error, can''t open config file ''/usr/local/etc/redis/redis.conf'': Permission denied'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
