product: django
title: Django
images: [python, django]
rules:
  - role: ready
    match:
      - 'Starting development server at http'
  - match: 'Invalid HTTP_HOST header: {host}. You may need to add {} to ALLOWED_HOSTS.'
    class: refused-by-policy
    object: ALLOWED_HOSTS
    meaning: The request's host name is not allowed.
    fix: If {host} is one of your names (also the service name, for calls inside the stack), add it to ALLOWED_HOSTS.
    source: django/django django/http/request.py
  - match: 'settings.DATABASES is improperly configured. Please supply the NAME value.'
    class: setting-missing
    object: DATABASES.NAME
    meaning: The database name is empty, usually because a variable is not set.
    fix: Set the variable that the settings read.
    source: django/django django/db/backends/postgresql/base.py @0059b8b7f56c
  - match: 'Error loading psycopg2 module:'
    class: module-missing
    object: psycopg2
    meaning: The PostgreSQL driver is not in the image.
    fix: Add psycopg (or psycopg2-binary) to the requirements and build again.
    source: django/django django/db/backends/postgresql/base.py @0059b8b7f56c
  - match: 'That port is already in use.'
    class: port-taken
    meaning: The development server cannot open its port.
    fix: Stop the other program, or use another port.
    source: django/django django/core/management/commands/runserver.py @00cb80fdaf19
  - match: "You don't have permission to access that port."
    class: path-not-permitted
    meaning: Binding to a port below 1024 was attempted without root privileges.
    fix: Use port 8000 inside the container and publish it on another port.
    source: django/django django/core/management/commands/runserver.py @00cb80fdaf19
    examples:
      match:
        - |
          django-1  | Error: You don't have permission to access that port.
          django-1 exited with code 1
  - match: 'could not translate host name "{host}" to address'
    class: name-not-resolved
    object: '{host}'
    meaning: The database is not found under that name.
    fix: Set HOST in DATABASES to the name of the database service.
    source: postgres/postgres src/interfaces/libpq
  - match: 'connection to server at "{host}" ({address}), port {port} failed: Connection refused'
    class: connection-refused
    object: '{host}:{port}'
    meaning: 'The database is not listening at that address: it is still starting, or the host is wrong.'
    usual-fix: true
    fix: 'Use the service name as HOST, never localhost, and wait with depends_on: condition: service_healthy.'
    source: postgres/postgres src/interfaces/libpq
  - match: 'django.db.utils.ProgrammingError: relation "{table}" does not exist'
    class: database-not-prepared
    object: '{table}'
    meaning: The tables have not been created yet.
    fix: 'Check that DATABASES names the right database and back it up, then run the migrations: `docker compose -f {compose-file} exec {service} python manage.py migrate`'
    source: seen in public reports
  - match: 'Origin checking failed - {origin} does not match any trusted origins'
    class: refused-by-policy
    object: CSRF_TRUSTED_ORIGINS
    meaning: A form submitted through an HTTPS proxy was rejected.
    fix: If {origin} is your own site, add it with its scheme to CSRF_TRUSTED_ORIGINS.
    source: seen in public reports
  - match: 'django.db.utils.OperationalError: no such table: {table}'
    class: database-not-prepared
    object: '{table}'
    meaning: The tables have not been created yet, or the SQLite file is new.
    fix: 'If it had data before, mount the SQLite file that holds them. For a new database, run the migrations: `docker compose -f {compose-file} exec {service} python manage.py migrate`'
    source: seen in public reports
  - match: '"GET /favicon.ico HTTP/1.1" 404'
    role: noise
    meaning: Browsers ask for an icon; nothing is broken.
  - match: 'Not Found: /favicon.ico'
    role: noise
    meaning: Browsers ask for an icon; nothing is broken.
