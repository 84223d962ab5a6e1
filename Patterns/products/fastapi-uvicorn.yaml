product: fastapi-uvicorn
images: [python, tiangolo/uvicorn-gunicorn-fastapi]
ready:
  - 'Uvicorn running on'
  - 'Application startup complete.'
refuses:
  - says: 'Error loading ASGI app. {cause}'
    class: start-command-broken
    means: The application cannot be loaded.
    fix: Correct module:variable and the working folder.
    source: encode/uvicorn uvicorn/config.py @e6c7ce79
  - says: 'Could not import module "{module}".'
    class: start-command-broken
    object: '{module}'
    means: The module is not found from the working folder.
    fix: Set working_dir, or copy the code where the command expects it.
    source: encode/uvicorn uvicorn/importer.py @e6c7ce79
  - says: 'Attribute "{name}" not found in module "{module}".'
    class: start-command-broken
    object: '{name}'
    means: The module has no such object.
    fix: Correct the name after the colon.
    source: encode/uvicorn uvicorn/importer.py @e6c7ce79
  - says: 'Import string "{text}" must be in format "<module>:<attribute>".'
    class: start-command-broken
    object: '{text}'
    means: The colon or a part is missing.
    fix: Write main:app.
    source: encode/uvicorn uvicorn/importer.py @e6c7ce79
  - says: 'Child process [{pid}] died'
    class: out-of-memory
    object: '{pid}'
    means: A worker ended unexpectedly, often for memory.
    fix: Raise mem_limit or use fewer workers.
    source: encode/uvicorn uvicorn/supervisors/multiprocess.py @e6c7ce79
  - says: "You must pass the application as an import string to enable 'reload' or 'workers'."
    class: setting-invalid
    object: workers
    means: Workers were asked for in code that hands over the object itself.
    fix: Pass the text main:app.
    source: encode/uvicorn uvicorn/main.py @e6c7ce79
  - says: 'Path does not exist {path}'
    class: file-missing
    object: '{path}'
    means: The fastapi command does not find the file.
    fix: Correct the path or working_dir.
    source: fastapi/fastapi-cli src/fastapi_cli/discover.py @b4411ec
  - says: 'Could not find a default file to run, please provide an explicit path'
    class: file-missing
    object: main.py
    means: No file with a usual name is in the folder.
    fix: Name the file in the command.
    source: fastapi/fastapi-cli src/fastapi_cli/discover.py @b4411ec
  - says: '[Errno 98] error while attempting to bind on address {address}: address already in use'
    class: port-taken
    object: '{address}'
    means: Another program in the container has that port.
    fix: Start only one server, or change --port.
    source: seen in public reports
harmless:
  - says: 'Maximum request limit of {} exceeded. Terminating process.'
    why: You set that limit; a supervisor starts it again.
