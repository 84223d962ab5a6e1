product: flask-gunicorn
title: Flask or Gunicorn
images: [python, tiangolo/meinheld-gunicorn-flask]
rules:
  - role: ready
    match:
      - 'Booting worker with pid'
      - '* Running on http'
  - match: "ModuleNotFoundError: No module named '{module}'"
    class: module-missing
    any-program: true
    object: '{module}'
    meaning: A package is not in the image, or the program is started from another folder.
    fix: >-
      If {module} is your own module, check WORKDIR and the name in the command. Otherwise add the package that provides
      it to requirements.txt and build again; its name may differ, as PyYAML does for yaml.
    source: seen in public reports
    examples:
      match:
        - |
          flask-gunicorn-1  | ModuleNotFoundError: No module named 'yaml'
          flask-gunicorn-1 exited with code 1
  - match: 'Worker (pid:{pid}) was sent SIGKILL! Perhaps out of memory?'
    class: out-of-memory
    any-program: true
    object: '{pid}'
    meaning: The kernel or a user killed a worker, usually because memory ran out.
    fix: Raise mem_limit, or use fewer workers.
    source: benoitc/gunicorn gunicorn/arbiter.py @65ac1a3a
  - match: 'WORKER TIMEOUT (pid:'
    class: limit-reached
    object: timeout
    meaning: A request took longer than the time limit, so the worker was ended.
    fix: Raise --timeout, or make the slow call asynchronous; look for a database or service that does not answer.
    raises: --timeout
    source: benoitc/gunicorn gunicorn/arbiter.py @65ac1a3a
  - match: 'Connection in use: {address}'
    class: port-taken
    object: '{address}'
    meaning: '{address} is already in use.'
    fix: Stop the other process, or use another port.
    source: benoitc/gunicorn gunicorn/sock.py @65ac1a3a
  - match: "Failed to find attribute '{name}' in '{module}'."
    class: start-command-broken
    object: '{name}'
    meaning: The module has no such object.
    fix: Correct the name after the colon.
    source: benoitc/gunicorn gunicorn/util.py @65ac1a3a
  - match: 'No application module specified.'
    class: start-command-broken
    object: command
    meaning: No application was specified for Gunicorn.
    fix: Give module:variable in the command.
    source: benoitc/gunicorn gunicorn/app/wsgiapp.py @65ac1a3a
  - match: "Could not import '{module}'."
    class: start-command-broken
    object: FLASK_APP
    meaning: Flask does not find the module.
    fix: Set FLASK_APP and working_dir.
    source: pallets/flask src/flask/cli.py @2ac89889
  - match: 'Could not locate a Flask application.'
    class: setting-missing
    object: FLASK_APP
    meaning: FLASK_APP is not set and no app.py is there.
    fix: Set FLASK_APP or use flask --app.
    source: pallets/flask src/flask/cli.py @2ac89889
  - match: 'Port {port} is in use by another program.'
    class: port-taken
    object: '{port}'
    meaning: The development server cannot open its port.
    fix: Stop the other program, or use another port.
    source: pallets/werkzeug src/werkzeug/serving.py @1b00618e
  - match: 'This is a development server. Do not use it in a production'
    role: noise
    meaning: True but harmless in a test stack.
  - match: 'Worker exiting (pid:'
    role: noise
    meaning: Normal during shutdown.
