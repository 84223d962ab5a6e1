# Django, Flask, FastAPI, Celery, SQLAlchemy and their servers.
rules:
  - match: 'Invalid HTTP_HOST header: ''{host}''. You may need to add ''{}'' to ALLOWED_HOSTS.'
    class: refused-by-policy
    title: Django does not allow the requested host name
    meaning: Django answers only requests whose Host header is listed in ALLOWED_HOSTS.
    fix: If {host} is a name of your site or service, add it to ALLOWED_HOSTS without the port.
    examples:
      match:
        - 'django.core.exceptions.DisallowedHost: Invalid HTTP_HOST header: ''web:8000''. You may need to add ''web'' to ALLOWED_HOSTS.'

  - match:
      - 'The domain name provided is not valid according to RFC 1034/1035'
      - 'The character [_] is never valid in a domain name'
    class: setting-invalid
    title: The server rejects a character in the host name
    meaning: Host names may not contain underscores, although names of services and nginx upstreams may.
    fix: >-
      Call the service by a name or network alias without underscores. Behind nginx, forward the original name with
      `proxy_set_header Host $host;`.
    examples:
      match:
        - 'django.core.exceptions.DisallowedHost: Invalid HTTP_HOST header: ''my_api:8000''. The domain name provided is not valid according to RFC 1034/1035.'

  - match: 'You must set settings.ALLOWED_HOSTS if DEBUG is False'
    class: setting-missing
    title: Django needs ALLOWED_HOSTS
    meaning: Outside debug mode, Django does not start with an empty list of host names.
    fix: List the names of your site and the name of the service in ALLOWED_HOSTS.
    examples:
      match:
        - 'CommandError: You must set settings.ALLOWED_HOSTS if DEBUG is False.'

  - match: 'Origin checking failed - {origin} does not match any trusted origins'
    class: refused-by-policy
    title: Django does not trust the origin of a form
    meaning: Behind a proxy, Django often sees a different scheme, host or port than the browser uses.
    fix: If the origin is your own site, add it with its scheme and port to CSRF_TRUSTED_ORIGINS.
    examples:
      match:
        - 'ERROR Forbidden (Origin checking failed - https://shop.example.org does not match any trusted origins.): /admin/login/'

  - match: 'Requested setting {name}, but settings are not configured. You must either define the environment variable {VARIABLE} or call settings.configure() before accessing settings.'
    class: setting-missing
    title: Django does not know its settings module
    meaning: Django code was started without manage.py, which normally names the settings.
    fix: Set DJANGO_SETTINGS_MODULE in the environment, for example to mysite.settings.
    examples:
      match:
        - 'django.core.exceptions.ImproperlyConfigured: Requested setting INSTALLED_APPS, but settings are not configured. You must either define the environment variable DJANGO_SETTINGS_MODULE or call settings.configure() before accessing settings.'

  - match: 'Apps aren''t loaded yet'
    class: program-bug
    title: Django models are imported too early
    meaning: A module imports models before Django has loaded its applications.
    fix: Call django.setup(), or get_asgi_application() in asgi.py, before the import in the traceback.
    examples:
      match:
        - 'django.core.exceptions.AppRegistryNotReady: Apps aren''t loaded yet.'

  - match: 'Couldn''t import Django. Are you sure it''s installed'
    class: module-missing
    title: Django is not installed for this Python
    meaning: The image lacks the requirements, or they are in a virtual environment that is not on PATH.
    fix: >-
      Add Django to the requirements and rebuild the image. If it is in a virtual environment, put its bin folder first
      in ENV PATH.
    examples:
      match:
        - 'ImportError: Couldn''t import Django. Are you sure it''s installed and available on your PYTHONPATH environment variable?'

  - match: 'without having set the STATIC_ROOT setting'
    class: setting-missing
    title: Django has no STATIC_ROOT
    meaning: collectstatic needs a folder to copy the static files to.
    fix: Set STATIC_ROOT in the settings, for example to BASE_DIR / "staticfiles".
    examples:
      match:
        - 'django.core.exceptions.ImproperlyConfigured: You''re using the staticfiles app without having set the STATIC_ROOT setting to a filesystem path.'

  - match: 'Missing staticfiles manifest entry for'
    class: file-missing
    title: A static file has not been collected
    meaning: Outside debug mode, Django looks up static files in the manifest that collectstatic writes.
    fix: >-
      Run `python manage.py collectstatic --noinput` in the build or at start-up. If it already runs, check the file
      name and that no volume hides STATIC_ROOT.
    examples:
      match:
        - 'ValueError: Missing staticfiles manifest entry for ''css/site.css'''

  - match: 'settings.DATABASES is improperly configured. Please supply the ENGINE value'
    class: setting-missing
    title: Django has no database configuration
    meaning: DATABASES is empty, usually because the variable that it is read from is not set.
    fix: Pass that variable, often DATABASE_URL, under environment or env_file.
    examples:
      match:
        - 'django.core.exceptions.ImproperlyConfigured: settings.DATABASES is improperly configured. Please supply the ENGINE value.'

  - match: 'InconsistentMigrationHistory'
    class: data-version
    title: Django's migrations were applied in a different order
    meaning: >-
      The database records a migration but not one that it depends on. This often follows a change of the user model or
      regenerated migration files.
    fix: >-
      Back up the database, and compare `python manage.py showmigrations` with the migration files. Restore the original
      files and put the change into a new migration.
    examples:
      match:
        - 'django.db.migrations.exceptions.InconsistentMigrationHistory: Migration admin.0001_initial is applied before its dependency users.0001_initial on database ''default''.'

  - match: 'Conflicting migrations detected; multiple leaf nodes'
    class: program-bug
    title: Two Django migrations conflict
    meaning: Two branches each added a migration to the same application.
    fix: Run `python manage.py makemigrations --merge` in the project, and rebuild the image.
    examples:
      match:
        - 'CommandError: Conflicting migrations detected; multiple leaf nodes in the migration graph: (0002_a, 0002_b in shop).'

  - match:
      - 'dependencies reference nonexistent parent node'
      - 'Dependency on app with no migrations'
    class: file-missing
    title: A Django migration file is missing
    meaning: A migration depends on one that is not in the image.
    fix: >-
      Commit the migration files, check that .gitignore and .dockerignore do not exclude them, and rebuild the image.
      For a new application, run makemigrations first.
    examples:
      match:
        - 'ValueError: Dependency on app with no migrations: users'

  - match:
      - 'jinja2.exceptions.TemplateNotFound'
      - 'exceptions.TemplateDoesNotExist'
      - 'Failed to lookup view "{}" in views directory'
      - 'template might not exist or might not be accessible'
    class: file-missing
    title: A template is not found
    meaning: >-
      The template is not in the folders that the application searches. File names are case-sensitive in a Linux
      container.
    fix: >-
      Check the spelling and case of its name, and that the Dockerfile copies the templates to the configured folder.
    examples:
      match:
        - 'jinja2.exceptions.TemplateNotFound: index.html'

  - match:
      - 'The session is unavailable because no secret key was set'
      - 'A secret key is required to use CSRF'
    class: setting-missing
    title: Flask has no secret key
    meaning: Flask signs sessions and form tokens with SECRET_KEY.
    fix: Pass a long random SECRET_KEY in the environment, and load it into app.config.
    examples:
      match:
        - 'RuntimeError: The session is unavailable because no secret key was set.'

  - match: 'Working outside of application context'
    class: program-bug
    title: Flask code runs outside an application context
    meaning: >-
      Code such as db.create_all() needs the current application, which is set only during a request or a command.
    fix: Put the call in the traceback inside `with app.app_context():`.
    examples:
      match:
        - 'RuntimeError: Working outside of application context.'

  - match:
      - 'Either ''SQLALCHEMY_DATABASE_URI'' or ''SQLALCHEMY_BINDS'' must be set'
      - 'Expected string or URL object, got None'
    class: setting-missing
    title: SQLAlchemy has no database URL
    meaning: The variable with the database URL is not set in the container.
    fix: >-
      Pass that variable, often DATABASE_URL, under environment or env_file. Compose does not pass the entries of .env
      to containers by itself.
    examples:
      match:
        - 'sqlalchemy.exc.ArgumentError: Expected string or URL object, got None'

  - match:
      - 'Could not parse SQLAlchemy URL'
      - 'Could not parse rfc1738 URL'
    class: setting-invalid
    title: SQLAlchemy cannot parse the database URL
    meaning: The URL is empty or malformed, or quotes became part of it.
    fix: >-
      Set the URL as SCHEME://USER:PASSWORD@HOST/DATABASE, without surrounding quotes, and percent-encode special
      characters in the password.
    examples:
      match:
        - 'sqlalchemy.exc.ArgumentError: Could not parse SQLAlchemy URL from string '''''

  - match: 'Can''t load plugin: sqlalchemy.dialects:{name}'
    class: setting-invalid
    title: SQLAlchemy does not know the URL scheme {name}
    meaning: >-
      The scheme selects the database driver. SQLAlchemy 1.4 dropped the spelling postgres://, and driver:// is only the
      placeholder in alembic.ini.
    fix: >-
      Correct the scheme of the database URL; PostgreSQL needs postgresql://. For a third-party database, install its
      dialect package.
    examples:
      match:
        - 'sqlalchemy.exc.NoSuchModuleError: Can''t load plugin: sqlalchemy.dialects:postgres'

  - match: 'The asyncio extension requires an async driver'
    class: setting-invalid
    title: The async engine was given a synchronous driver
    meaning: The scheme of the database URL selects a driver that cannot be used with create_async_engine.
    fix: >-
      Start the URL with postgresql+asyncpg://, mysql+aiomysql:// or sqlite+aiosqlite://, and install that driver.
    examples:
      match:
        - 'sqlalchemy.exc.InvalidRequestError: The asyncio extension requires an async driver to be used. The loaded ''psycopg2'' is not async.'

  - match: 'greenlet_spawn has not been called'
    class: program-bug
    title: Synchronous code uses an async database driver
    meaning: >-
      This happens when an async session loads an attribute lazily, or when a synchronous engine is given an async URL.
    fix: >-
      Load relations with selectinload(), and create sessions with expire_on_commit=False. For Alembic, use its async
      template or a synchronous URL.
    examples:
      match:
        - 'sqlalchemy.exc.MissingGreenlet: greenlet_spawn has not been called; can''t call await_only() here.'

  - match: 'connect() got an unexpected keyword argument ''sslmode'''
    class: setting-invalid
    title: asyncpg does not accept sslmode
    meaning: SQLAlchemy passes URL parameters on to asyncpg, which calls this option ssl.
    fix: Rename sslmode to ssl in the database URL, and keep its value.
    examples:
      match:
        - 'TypeError: connect() got an unexpected keyword argument ''sslmode'''

  - match: '__call__() missing 1 required positional argument: ''send'''
    class: start-command-broken
    title: An ASGI application runs on a WSGI worker
    meaning: The default worker of gunicorn cannot run FastAPI or Starlette.
    fix: Add `-k uvicorn.workers.UvicornWorker` to the gunicorn command, or start the application with uvicorn.
    examples:
      match:
        - 'TypeError: FastAPI.__call__() missing 1 required positional argument: ''send'''

  - match: 'Form data requires "python-multipart" to be installed'
    class: module-missing
    title: FastAPI needs python-multipart
    meaning: Routes with forms or uploads need this optional package.
    fix: Add python-multipart to the requirements, and rebuild the image.
    examples:
      match:
        - 'RuntimeError: Form data requires "python-multipart" to be installed.'

  - match: 'email-validator is not installed'
    class: module-missing
    title: Pydantic needs email-validator
    meaning: Fields of the type EmailStr need this optional package.
    fix: Add email-validator to the requirements, and rebuild the image.
    examples:
      match:
        - 'ImportError: email-validator is not installed, run `pip install pydantic[email]`'

  - match: 'Error loading ASGI app. Could not import module "{module}"'
    class: start-command-broken
    title: uvicorn cannot import the module {module}
    meaning: The name before the colon in the start command is resolved from the working directory.
    fix: >-
      Write the module's path from WORKDIR with dots, such as app.main:app for app/main.py, and check that the
      Dockerfile copies the file there.
    examples:
      match:
        - 'ERROR:    Error loading ASGI app. Could not import module "main".'

  - match:
      - '''$PORT'' is not a valid'
      - '''${{PORT}}'' is not a valid'
    class: start-command-broken
    title: The port variable was not expanded
    meaning: A command in JSON form runs without a shell, so the program receives the variable's name and not its value.
    fix: >-
      Run the command through a shell, as in CMD ["sh", "-c", "exec PROGRAM --port $PORT"], or write the port as a
      number.
    examples:
      match:
        - 'Error: ''$PORT'' is not a valid port number.'

  - match:
      - 'no python application found, check your startup logs'
      - 'unable to load app 0 (mountpoint'
    class: start-command-broken
    title: uWSGI has not loaded the application
    meaning: The module could not be imported, or it has no callable with the expected name.
    fix: >-
      Fix any import error in the start-up log. Otherwise correct chdir and module in the uWSGI configuration, as in
      module = main:app.
    examples:
      match:
        - '--- no python application found, check your startup logs for errors ---'

  - match: 'The SECRET_KEY setting must not be empty.'
    class: setting-missing
    title: Django has no SECRET_KEY
    object: SECRET_KEY
    meaning: The variable that the settings read it from is not set in the container.
    fix: 'Pass the variable that SECRET_KEY is read from under environment or env_file.'
    source: django/django django/conf/__init__.py @00cf5c007310
    examples:
      match:
        - 'django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.'

  - match: '__call__() missing 1 required positional argument: ''start_response'''
    class: start-command-broken
    title: An ASGI server runs a WSGI application
    meaning: Uvicorn and its Gunicorn worker expect an ASGI application.
    fix: Start the ASGI application, such as project.asgi:application in Django, or use Gunicorn's default worker.
    source: https://github.com/Kludex/uvicorn/issues/2267
    examples:
      match:
        - 'TypeError: WSGIHandler.__call__() missing 1 required positional argument: ''start_response'''

  - match:
      - 'Error: Could not import ''{name}''.'
      - 'Error: Could not import "{name}".'
    class: start-command-broken
    title: Flask cannot find the module {name}
    meaning: FLASK_APP and --app are relative to the working directory.
    fix: >-
      Set WORKDIR to the folder with the application, check that the Dockerfile copies it there, and set FLASK_APP to
      its file or module.
    source: https://github.com/mmumshad/simple-webapp-flask/issues/10
    examples:
      match:
        - 'Error: Could not import ''app''.'

  - match: 'cryptography.fernet.InvalidToken'
    class: wrong-credentials
    title: Stored data cannot be decrypted with this key
    meaning: The key differs from the one that encrypted the value, or the value is no Fernet token.
    fix: If the application's secret or encryption key has changed, put the old one back.
    examples:
      match:
        - 'cryptography.fernet.InvalidToken: the stored value cannot be read'
