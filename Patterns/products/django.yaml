product: django
images: [python, django]
ready:
  - 'Starting development server at http'
  - 'Listening at: http'
  - 'Uvicorn running on http'
refuses:
  - says: 'Invalid HTTP_HOST header: {host}. You may need to add {host} to ALLOWED_HOSTS.'
    class: refused-by-policy
    object: ALLOWED_HOSTS
    means: The request's host name is not allowed.
    fix: If {host} is one of your names (also the service name, for calls inside the stack), add it to ALLOWED_HOSTS.
    source: django/django django/http/request.py
  - says: 'The SECRET_KEY setting must not be empty.'
    class: setting-missing
    object: SECRET_KEY
    means: The variable that the settings read is not given.
    fix: Set it in the environment or env_file.
    source: django/django django/conf/__init__.py @00cf5c007310
  - says: 'settings.DATABASES is improperly configured. Please supply the NAME value.'
    class: setting-missing
    object: DATABASES.NAME
    means: The database name is empty, mostly because a variable is not set.
    fix: Set the variable that the settings read.
    source: django/django django/db/backends/postgresql/base.py @0059b8b7f56c
  - says: 'Error loading psycopg2 module:'
    class: module-missing
    object: psycopg2
    means: The PostgreSQL driver is not in the image.
    fix: Add psycopg (or psycopg2-binary) to the requirements and build again.
    source: django/django django/db/backends/postgresql/base.py @0059b8b7f56c
  - says: 'That port is already in use.'
    class: port-taken
    means: The development server cannot open its port.
    fix: Stop the other program, or use another port.
    source: django/django django/core/management/commands/runserver.py @00cb80fdaf19
  - says: "You don't have permission to access that port."
    class: path-not-permitted
    means: A port below 1024 was asked for without root.
    fix: Use 8000 inside and publish another port.
    source: django/django django/core/management/commands/runserver.py @00cb80fdaf19
  - says: 'could not translate host name "{host}" to address'
    class: name-not-resolved
    object: '{host}'
    means: The database is not found under that name.
    fix: Set HOST in DATABASES to the name of the database service.
    source: postgres/postgres src/interfaces/libpq
  - says: 'connection to server at "{host}" ({address}), port {port} failed: Connection refused'
    class: connection-refused
    object: '{host}:{port}'
    means: 'The database does not listen there: it still starts, or the host is wrong.'
    fix: 'Use the service name as HOST, never localhost, and wait with depends_on: condition: service_healthy.'
    source: postgres/postgres src/interfaces/libpq
  - says: 'django.db.utils.ProgrammingError: relation "{table}" does not exist'
    class: database-not-prepared
    object: '{table}'
    means: The tables were not made yet.
    fix: 'Check that DATABASES names the right database and back it up, then run the migrations: `docker compose -f {compose-file} exec {service} python manage.py migrate`'
    source: seen in public reports
  - says: 'Origin checking failed - {origin} does not match any trusted origins'
    class: refused-by-policy
    object: CSRF_TRUSTED_ORIGINS
    means: A form behind a proxy with https is refused.
    fix: If {origin} is your own site, add it with its scheme to CSRF_TRUSTED_ORIGINS.
    source: seen in public reports
  - says: 'django.db.utils.OperationalError: no such table: {table}'
    class: database-not-prepared
    object: '{table}'
    means: The tables were not made yet, or the SQLite file is a new one.
    fix: 'If it had data before, mount the SQLite file that holds them. For a new database, run the migrations: `docker compose -f {compose-file} exec {service} python manage.py migrate`'
    source: seen in public reports
harmless:
  - says: '"GET /favicon.ico HTTP/1.1" 404'
    why: Browsers ask for an icon; nothing is broken.
  - says: 'Not Found: /favicon.ico'
    why: Browsers ask for an icon; nothing is broken.
