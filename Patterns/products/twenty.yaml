product: twenty
images: [twentycrm/twenty]
repository: https://github.com/twentyhq/twenty
rules:
  - match: 'connect ECONNREFUSED 127.0.0.1:6379'
    class: connection-refused
    object: REDIS_URL
    meaning: It looks for Redis in its own container, because REDIS_URL is not given.
    fix: 'Set REDIS_URL=redis://redis:6379 for the server and the worker.'
    source: twentyhq/twenty#7768
  - match: 'Database setup and migrations are disabled, skipping'
    role: noise
    meaning: This is the configured behavior.
