product: redash
images: [redash/redash, getredash/redash]
repository: https://github.com/getredash/redash
rules:
  - match: 'Listening at: http://0.0.0.0:5000'
    role: ready
  - match: 'You must set the REDASH_COOKIE_SECRET environment variable.'
    class: setting-missing
    object: REDASH_COOKIE_SECRET
    meaning: The secret key for login sessions is not set.
    fix: Set REDASH_COOKIE_SECRET and REDASH_SECRET_KEY to long random strings, the same for server, scheduler and workers.
    source: getredash/redash redash/settings/__init__.py @ca79fe98
  - class: database-not-prepared
    match:
      - 'relation "organizations" does not exist'
      - 'relation "queries" does not exist'
    object: create_db
    meaning: The database tables have not been created.
    fix: 'Check that it points to the right database. For a new one, create the tables once; this does nothing if any table already exists: `docker compose -f {compose-file} run --rm {service} create_db`'
    source: getredash/redash#5591; getredash/redash redash/cli/database.py @ca79fe98
    examples:
      match:
        - |
          redash-1  | [2026-01-05 10:00:00,000][PID:9][ERROR][redash.app] Exception on / [GET]
          redash-1  | Traceback (most recent call last):
          redash-1  |   File "/app/redash/models/organizations.py", line 33, in get_by_slug
          redash-1  | psycopg2.errors.UndefinedTable: relation "organizations" does not exist
  - class: wrong-credentials
    match:
      - 'raised unexpected: InvalidToken()'
      - 'cryptography.fernet.InvalidToken'
    object: REDASH_SECRET_KEY
    meaning: The data source settings were encrypted with a different key.
    fix: Set REDASH_SECRET_KEY back to the earlier value.
    source: getredash/redash#3761
  - match: 'DEPRECATED: Celery has been replaced with RQ'
    role: noise
    meaning: The command name is deprecated.
