title: 'Redis requires a password, but a client sends none'
severity: error
match:
  - 'NOAUTH Authentication required'
  - 'NOAUTH HELLO must be called'
  - 'redis.exceptions.AuthenticationError: Authentication required'
unless:
  - 'MASTER'
  - 'Master '
  - 'from master'
source: 'redis/redis src, and recordings of 7.0'
examples:
  match:
    - 'ReplyError: NOAUTH Authentication required.'
    - 'NOAUTH HELLO must be called with the client already authenticated'
    - 'redis.exceptions.AuthenticationError: Authentication required.'
  no-match:
    - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
