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
