product: fastapi-uvicorn
title: FastAPI or Uvicorn
images: [python, tiangolo/uvicorn-gunicorn-fastapi]
rules:
  - role: ready
    match:
      - 'Uvicorn running on'
  - match: 'Error loading ASGI app. {cause}'
    class: start-command-broken
    meaning: The application cannot be loaded.
    fix: Correct module:variable and the working folder.
    source: encode/uvicorn uvicorn/config.py @e6c7ce79
  - match: 'Could not import module "{module}".'
    class: start-command-broken
    object: '{module}'
    meaning: The module is not found from the working folder.
    fix: Set working_dir, or copy the code where the command expects it.
    source: encode/uvicorn uvicorn/importer.py @e6c7ce79
  - match: 'Attribute "{name}" not found in module "{module}".'
    class: start-command-broken
    object: '{name}'
    meaning: The module has no such object.
    fix: Correct the name after the colon.
    source: encode/uvicorn uvicorn/importer.py @e6c7ce79
  - match: 'Import string "{text}" must be in format "<module>:<attribute>".'
    class: start-command-broken
    object: '{text}'
    meaning: The colon or a part is missing.
    fix: Write main:app.
    source: encode/uvicorn uvicorn/importer.py @e6c7ce79
  - match: 'Child process [{pid}] died'
    class: out-of-memory
    object: '{pid}'
    meaning: A worker exited unexpectedly, often because it ran out of memory.
    fix: Raise mem_limit or use fewer workers.
    source: encode/uvicorn uvicorn/supervisors/multiprocess.py @e6c7ce79
  - match: "You must pass the application as an import string to enable 'reload' or 'workers'."
    class: setting-invalid
    object: workers
    meaning: The code enables workers but passes the application object instead of an import string.
    fix: Pass the import string main:app.
    source: encode/uvicorn uvicorn/main.py @e6c7ce79
    examples:
      match:
        - |
          fastapi-uvicorn-1  | You must pass the application as an import string to enable 'reload' or 'workers'.
          fastapi-uvicorn-1 exited with code 1
  - match: 'Path does not exist {path}'
    class: file-missing
    object: '{path}'
    meaning: The fastapi command does not find the file.
    fix: Correct the path or working_dir.
    source: fastapi/fastapi-cli src/fastapi_cli/discover.py @b4411ec
  - match: 'Could not find a default file to run, please provide an explicit path'
    class: file-missing
    object: main.py
    meaning: The folder contains no file with one of the default names.
    fix: Name the file in the command.
    source: fastapi/fastapi-cli src/fastapi_cli/discover.py @b4411ec
  - match: '[Errno 98] error while attempting to bind on address {address}: address already in use'
    class: port-taken
    object: '{address}'
    meaning: Another program in the container has that port.
    fix: Start only one server, or change --port.
    source: seen in public reports
  - match: 'Maximum request limit of {} exceeded. Terminating process.'
    role: noise
    meaning: You set that limit; a supervisor starts it again.
