product: healthchecks
images: [healthchecks/healthchecks, lscr.io/linuxserver/healthchecks, linuxserver/healthchecks]
repository: https://github.com/healthchecks/healthchecks
data:
  - {path: /config, note: 'image of linuxserver; else DB_NAME names the SQLite file'}
rules:
  - match: 'spawned uWSGI worker'
    role: ready
    any-program: true
  - match: 'Invalid HTTP_HOST header: {host}.'
    class: refused-by-policy
    object: ALLOWED_HOSTS
    meaning: The host name in the URL is not allowed.
    fix: If {host} is your own host name, add it to ALLOWED_HOSTS and set SITE_ROOT to the public address.
    source: django/django django/http/request.py
    examples:
      match:
        - |
          healthchecks-1  | Invalid HTTP_HOST header: 'checks.example.com'.
  - match: 'The hostname in settings.SITE_ROOT is not found in settings.ALLOWED_HOSTS'
    class: refused-by-policy
    object: ALLOWED_HOSTS
    meaning: SITE_ROOT names a host that is not allowed.
    fix: Add the host of SITE_ROOT to ALLOWED_HOSTS.
    source: healthchecks/healthchecks hc/api/apps.py @29b5ec25
  - match: "Unexpected value {name}={value}, use 'True' or 'False'"
    class: setting-invalid
    object: '{name}'
    meaning: A Boolean setting is neither True nor False.
    fix: 'Write {name}=True or {name}=False.'
    source: healthchecks/healthchecks hc/settings.py @29b5ec25
  - match: 'Error reading {name}_FILE ({file})'
    class: file-missing
    object: '{file}'
    meaning: The file of a secret is not in the container.
    fix: 'Mount the secret at {file}, or set {name} itself.'
    source: healthchecks/healthchecks hc/settings.py @29b5ec25
