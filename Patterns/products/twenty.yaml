product: twenty
images: [twentycrm/twenty]
ready:
  - 'Nest application successfully started'
refuses:
  - says: 'connect ECONNREFUSED 127.0.0.1:6379'
    class: connection-refused
    object: REDIS_URL
    means: It looks for Redis in its own container, because REDIS_URL is not given.
    fix: 'Set REDIS_URL=redis://redis:6379 for the server and the worker.'
    source: twentyhq/twenty#7768
harmless:
  - says: 'Database setup and migrations are disabled, skipping'
    why: A setting of yours.
