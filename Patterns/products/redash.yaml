product: redash
images: [redash/redash, getredash/redash]
rules:
  - match: 'Listening at: http://0.0.0.0:5000'
    role: ready
  - match: 'You must set the REDASH_COOKIE_SECRET environment variable.'
    class: setting-missing
    object: REDASH_COOKIE_SECRET
    meaning: There is no key for the logins.
    fix: Set REDASH_COOKIE_SECRET and REDASH_SECRET_KEY to long random strings, the same for server, scheduler and workers.
    source: getredash/redash redash/settings/__init__.py @ca79fe98
  - class: database-not-prepared
    match:
      - 'relation "organizations" does not exist'
      - 'relation "queries" does not exist'
    object: create_db
    meaning: The tables were not made.
    fix: 'Check that it points to the right database. For a new one, make the tables once; this does nothing if it has any table: `docker compose -f {compose-file} run --rm {service} create_db`'
    source: getredash/redash#5591; getredash/redash redash/cli/database.py @ca79fe98
  - class: wrong-credentials
    match:
      - 'raised unexpected: InvalidToken()'
      - 'cryptography.fernet.InvalidToken'
    object: REDASH_SECRET_KEY
    meaning: The settings of the data sources were written with another key.
    fix: Set REDASH_SECRET_KEY back to the earlier value.
    source: getredash/redash#3761
  - match: 'DEPRECATED: Celery has been replaced with RQ'
    role: noise
    meaning: An old name of the command.
