product: nocodb
images: [nocodb/nocodb]
repository: https://github.com/nocodb/nocodb
data:
  - {path: /usr/app/data, note: 'SQLite database, where NC_DB is not set, and attachments'}
rules:
  - match: 'Meta database configuration missing database name'
    class: setting-invalid
    object: NC_DB
    meaning: 'NC_DB cannot be parsed, often because the password holds # or &.'
    fix: 'Write NC_DB=pg://SERVICE:5432?u=USER&p=PASSWORD&d=NAME in quotes, and percent-encode special characters.'
    source: nocodb/nocodb#8965
  - match: 'EXCEPTION OCCURED!! in PGClient @ createDatabaseIfNotExists'
    class: connection-refused
    object: NC_DB
    meaning: PostgreSQL cannot be reached; the lines below say why.
    fix: Use its service name in NC_DB and wait for it with a health check.
    source: nocodb/nocodb#3529
  - match: 'create database if not exists  - You have an error in your SQL syntax'
    class: setting-invalid
    object: NC_DB
    meaning: The name of the database is empty.
    fix: 'Add &d=NAME to NC_DB.'
    source: nocodb/nocodb#771
  - match: 'NC_REDIS_URL is required'
    class: setting-missing
    object: NC_REDIS_URL
    meaning: A worker container needs Redis.
    fix: Set NC_REDIS_URL, or remove NC_WORKER_CONTAINER.
    source: nocodb/nocodb packages/nocodb/src/Noco.ts
  - match: 'Knex: Timeout acquiring a connection. The pool is probably full.'
    class: limit-reached
    meaning: No connection to the database was free in time.
    fix: Check that the database answers, raise its number of connections, and update the image.
    source: nocodb/nocodb#7770
