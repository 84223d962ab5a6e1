product: esphome
images: [ghcr.io/esphome/esphome, esphome/esphome]
repository: https://github.com/esphome/esphome
data:
  - {path: /config}
  - {path: /cache}
rules:
  - match: 'Starting dashboard web server on'
    role: ready
  - match: 'check_origin {origin}, domain is not trusted'
    class: refused-by-policy
    object: ESPHOME_TRUSTED_DOMAINS
    meaning: The page was opened with an untrusted host name, so its live updates fail.
    fix: If {origin} is your own address, add its host name, without scheme and port, to ESPHOME_TRUSTED_DOMAINS.
    source: esphome/esphome esphome/dashboard/web_server.py @33fdbbe30c
  - match: 'Error reading file {path}: {cause}'
    class: file-missing
    object: '{path}'
    meaning: A configuration file cannot be read.
    fix: Mount the folder at /config and correct its permissions.
    source: esphome/esphome esphome/yaml_util.py @33fdbbe30c
  - match: 'Could not write file at {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The folder cannot be written.
    fix: Mount /config writable.
    source: esphome/esphome esphome/helpers.py @33fdbbe30c; docker/Dockerfile
  - match: 'Error creating directories {path}: {cause}'
    class: path-not-permitted
    object: '{path}'
    meaning: The cache or build folder cannot be created.
    fix: Make the container's user the owner of the mounted folder.
    source: esphome/esphome esphome/helpers.py @33fdbbe30c; docker/Dockerfile
    examples:
      match:
        - |
          esphome-1  | Error creating directories /config/.esphome: [Errno 13] Permission denied: '/config/.esphome'
          esphome-1 exited with code 1
  - match: 'Error resolving IP address:'
    class: name-not-resolved
    meaning: The device's .local name is not found from a bridge network.
    fix: Give the device a fixed address with manual_ip or use_address, and set ESPHOME_DASHBOARD_USE_PING=true.
    source: esphome/esphome esphome/helpers.py @33fdbbe30c
    examples:
      match:
        - |
          esphome-1  | ERROR Error resolving IP address: Did not respond. Maybe the device is offline.
          esphome-1 exited with code 1
  - match: 'Could not connect to serial port {port}'
    class: device-missing
    object: '{port}'
    meaning: The board is not passed to the container.
    fix: Add it under devices:.
    source: esphome/esphome esphome/__main__.py @33fdbbe30c
  - match: 'Creating cache directory {}/platformio'
    role: noise
    meaning: Normal; mount /cache to keep it.
