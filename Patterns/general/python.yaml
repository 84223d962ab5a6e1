rules:
  - id: python/celery-broker
    title: 'A Celery worker cannot connect to its broker'
    severity: neutral
    match:
      - 'consumer: Cannot connect to {broker:word}'
    source: 'CPython and the named libraries'
    examples:
      match:
        - '[2026-01-05 10:00:00,000: ERROR/MainProcess] consumer: Cannot connect to amqp://shop:**@rabbit:5672//: timed out'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/development-server
    title: 'A web application runs on the development server of Werkzeug'
    severity: neutral
    match:
      - 'This is a development server. Do not use it in a production deployment'
    proves-not: 'That requests fail: it serves them, one process for all.'
    source: 'pallets/werkzeug src/werkzeug/serving.py @3.0, and recordings'
    examples:
      match:
        - 'WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead.'
      no-match:
        - 'INFO: This is the production server.'

  - id: python/entry-file-missing
    shows: missing-file
    title: 'Python cannot load the file that it should run'
    severity: error
    match:
      - 'can''t open file ''{file}'': [Errno 2] No such file or directory'
      - 'Error loading ASGI app. Could not import module "{file}"'
      - 'Error: Could not import ''{file}''.'
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'python: can''t open file ''/app/app.py'': [Errno 2] No such file or directory'
        - 'ERROR:    Error loading ASGI app. Could not import module "main".'
        - 'Error: Could not import ''app''.'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/interpreter-abort
    title: 'The Python interpreter could not start'
    severity: error
    match:
      - 'Fatal Python error: {why:rest}'
    check: Read the reason in the line. If a module such as encodings is missing, check PYTHONHOME and PYTHONPATH.
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'Fatal Python error: init_fs_encoding: failed to get the Python codec of the filesystem encoding'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/key-missing
    title: 'A Python program looked up a key that is missing'
    severity: neutral
    match:
      - 'KeyError: ''{variable}'''
    unless:
      - 'getpwuid'
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'KeyError: ''STRIPE_API_KEY'''
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/memory-error
    title: 'Python ran out of memory'
    severity: error
    match:
      - '^MemoryError$'
      - 'numpy.core._exceptions._ArrayMemoryError'
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'MemoryError'
        - 'numpy.core._exceptions._ArrayMemoryError: Unable to allocate 3.0 GiB for an array'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/module-missing
    title: 'A Python module that the program imports is not installed'
    severity: error
    match:
      - 'ModuleNotFoundError: No module named ''{module}'''
      - 'ImportError: No module named {module:word}'
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'ModuleNotFoundError: No module named ''psycopg2'''
        - 'ImportError: No module named requests'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/user-installation
    title: 'A Python program is installed in the home folder of one user'
    severity: neutral
    match:
      - 'File "/home/{user}/.local/bin/{program}", line'
    source: 'PEP 370; the scripts that pip writes'
    examples:
      match:
        - '  File "/home/shop/.local/bin/till", line 5, in <module>'
      no-match:
        - '  File "/usr/local/bin/till", line 5, in <module>'

  - id: python/no-thread
    title: 'Python cannot start another thread or process'
    severity: error
    match:
      - 'RuntimeError: can''t start new thread'
      - 'BlockingIOError: [Errno 11] Resource temporarily unavailable'
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'RuntimeError: can''t start new thread'
        - 'BlockingIOError: [Errno 11] Resource temporarily unavailable'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/pika-socket
    title: 'A pika client could not connect to a RabbitMQ address'
    severity: neutral
    match:
      - 'Socket failed to connect: <socket.socket'
    proves-not: 'That the broker is down: clients that start before it log this until it listens.'
    source: 'pika/pika pika/adapters/utils/io_services_utils.py @1.3, and recordings'
    examples:
      match:
        - '2026-01-05 10:00:00,310 ERROR pika.adapters.utils.io_services_utils: Socket failed to connect: <socket.socket fd=6, family=2, type=1, proto=6, laddr=(''192.168.96.3'', 40830)>; error=111 (Connection refused)'
      no-match:
        - '2026-01-05 10:00:00,310 INFO pika.adapters.utils.io_services_utils: Socket connected'

  - id: python/settings-missing
    title: 'A required setting is missing or invalid'
    severity: error
    match:
      - 'decouple.UndefinedValueError: {variable:word} not found'
      - 'ImproperlyConfigured: Set the {variable:word} environment variable'
      - 'ImproperlyConfigured: The {variable:word} setting must not be empty'
      - 'validation error for Settings'
      - 'validation errors for Settings'
    unless: ['[type=extra_forbidden', '(type=type_error.', '_parsing, input_value=', '[type=literal_error', '[type=enum,']
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'decouple.UndefinedValueError: SECRET_KEY not found. Declare it as envvar or define a default value.'
        - 'django.core.exceptions.ImproperlyConfigured: Set the SECRET_KEY environment variable'
        - 'django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.'
        - 'pydantic_core._pydantic_core.ValidationError: 1 validation error for Settings'
        - 'pydantic_core._pydantic_core.ValidationError: 2 validation errors for Settings'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/traceback
    title: 'A Python program printed a traceback'
    severity: neutral
    match:
      - 'Traceback (most recent call last):'
    proves-not: 'That the program ended.'
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'Traceback (most recent call last):'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/user-unknown
    title: 'The user id that Python asks for has no name in the image'
    severity: error
    match:
      - 'KeyError: ''getpwuid(): uid not found: {uid:int}'''
    source: 'CPython and the named libraries'
    examples:
      match:
        - 'KeyError: ''getpwuid(): uid not found: 1234'''
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/variable-missing
    title: 'An environment variable that the program reads is not set'
    severity: error
    match:
      - 'File "<frozen os>", line {:int}, in __getitem__'
      - 'os.py", line {:int}, in __getitem__'
    proves: 'The program looked up a name that is not in os.environ.'
    source: 'CPython Lib/os.py, and recordings of 3.11'
    examples:
      match:
        - '  File "<frozen os>", line 679, in __getitem__'
        - '  File "/usr/lib/python3.9/os.py", line 679, in __getitem__'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/worker-boot-failed
    title: 'A gunicorn worker does not start'
    severity: error
    match:
      - match: 'Worker failed to boot'
        role: pointer
    check: Read the traceback above this line. If there is none, start gunicorn with --preload, which prints it.
    source: 'CPython and the named libraries'
    examples:
      match:
        - '[2026-01-05 10:00:00 +0000] [1] [ERROR] Reason: Worker failed to boot.'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/worker-killed
    title: 'A gunicorn worker was killed'
    severity: warning
    match:
      - 'was sent SIGKILL! Perhaps out of memory?'
    proves-not: 'That memory ran out: gunicorn itself kills a worker that is over its timeout.'
    source: 'CPython and the named libraries'
    examples:
      match:
        - '[2026-01-05 10:00:00 +0000] [1] [ERROR] Worker (pid:7) was sent SIGKILL! Perhaps out of memory?'
      no-match:
        - 'INFO:     Waiting for application startup.'

  - id: python/worker-timeout
    title: 'A gunicorn worker exceeded its timeout'
    severity: error
    match:
      - 'WORKER TIMEOUT (pid:{pid:int})'
    proves-not: 'That memory ran out; the hint that gunicorn prints beside it is a guess.'
    source: 'CPython and the named libraries'
    examples:
      match:
        - '[2026-01-05 10:00:00 +0000] [1] [CRITICAL] WORKER TIMEOUT (pid:7)'
      no-match:
        - 'INFO:     Waiting for application startup.'
