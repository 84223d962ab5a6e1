product: mosquitto
images: [eclipse-mosquitto]
image-names: [eclipse-mosquitto]
repository: https://github.com/eclipse-mosquitto/mosquitto
data:
  - {path: /mosquitto/data, uid: 1883, store: true, volume: true}
  - {path: /mosquitto/log, uid: 1883}
rules:
  - match: 'Starting in local only mode. Connections will only be possible from clients running on this machine.'
    class: listens-elsewhere
    any-program: true
    object: listener
    meaning: From 2.0 on it accepts only local connections when no listener is configured; other containers and the host are refused.
    fix: Mount a mosquitto.conf with listener 1883 and a password_file.
    versions: ">=2.0"
    source: eclipse-mosquitto/mosquitto src/listeners.c @7b8aba10
  - match: 'Client {} [{}:{port}] disconnected: not authorised.'
    class: wrong-credentials
    object: allow_anonymous
    meaning: The client's credentials are missing or wrong. When a listener is configured, anonymous clients are refused by default.
    fix: Give the client a user and password that password_file has.
    source: eclipse-mosquitto/mosquitto src/loop.c @7b8aba10
  - match: 'Client {client} already connected, closing old connection.'
    class: setting-invalid
    object: '{client}'
    meaning: Two clients that share one id keep disconnecting each other, although a single such line is only a reconnect.
    fix: Give each client, and each replica of a service, a client id of its own.
    source: seen in public reports
  - match: 'Unable to open config file {file}'
    class: file-missing
    object: '{file}'
    meaning: The file is not there or may not be read.
    fix: Mount it at /mosquitto/config/mosquitto.conf.
    source: eclipse-mosquitto/mosquitto src/conf.c @7b8aba10
  - match: "Config file '{file}' is a directory."
    class: file-missing
    object: '{file}'
    meaning: The configuration file was missing on the host, so Docker made a folder in its place.
    fix: 'Docker made a folder because the file was missing on the host: remove that folder, create mosquitto.conf, then `docker compose -f {compose-file} up -d --force-recreate {service}`'
    source: eclipse-mosquitto/mosquitto src/conf.c @7b8aba10
  - match: 'Error found at {file}:{line}.'
    class: setting-invalid
    object: '{file}:{line}'
    meaning: The previous log line describes the error.
    fix: Correct {file}:{line}.
    source: eclipse-mosquitto/mosquitto src/conf.c @7b8aba10
  - match: 'Unable to open pwfile "{file}".'
    class: path-not-permitted
    object: '{file}'
    meaning: The password file is missing or belongs to somebody else.
    fix: 'Set password_file to the path where the file is mounted, and let the user 1883 read it. If there is no such file yet, create it with mosquitto_passwd.'
    source: eclipse-mosquitto/mosquitto plugins/password-file/password_parse.c @7b8aba10
    examples:
      match:
        - |
          mosquitto-1  | 1767607200: Error: Unable to open pwfile "/mosquitto/config/passwords".
          mosquitto-1 exited with code 1
  - match: 'Unable to open log file {file} for writing.'
    class: path-not-permitted
    object: '{file}'
    meaning: The log folder cannot be written.
    fix: 'Set log_dest stdout, or make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1883:1883 /mosquitto/log`'
    source: eclipse-mosquitto/mosquitto src/logging.c @7b8aba10
    examples:
      match:
        - |
          mosquitto-1  | Error: Unable to open log file /mosquitto/log/mosquitto.log for writing.
  - match: 'Error: Address in use'
    class: port-taken
    meaning: Its port is already in use.
    fix: 'Remove network_mode: host, or change listener.'
    source: eclipse-mosquitto/mosquitto src/net.c @7b8aba10 with the C library text
  - match: 'Unable to load server certificate "{file}". Check certfile.'
    class: tls
    object: '{file}'
    meaning: The certificate cannot be read.
    fix: Give uid 1883 permission to read it.
    source: eclipse-mosquitto/mosquitto src/http_api.c @7b8aba10
    examples:
      match:
        - |
          mosquitto-1  | Error: Unable to load server certificate "/mosquitto/certs/server.crt". Check certfile.
          mosquitto-1 exited with code 1
  - match: 'Unable to load server key file "{file}". Check keyfile.'
    class: tls
    object: '{file}'
    meaning: The key cannot be read.
    fix: Check the path in keyfile, and let uid 1883 read the file.
    source: eclipse-mosquitto/mosquitto src/http_api.c @7b8aba10
  - match: "Couldn't open database."
    class: data-damaged
    object: mosquitto.db
    meaning: The saved state is damaged or from another version.
    fix: 'Read the line before: mosquitto.db may be unreadable for uid 1883, or damaged. Copy it before you change anything; it holds the retained messages and queues.'
    source: eclipse-mosquitto/mosquitto src/mosquitto.c @7b8aba10
  - match: 'File {} has world readable permissions. Future versions will refuse to load this file.'
    role: noise
    meaning: Set its mode to 0700.
  - match: 'closed its connection'
    role: noise
    meaning: A client disconnected.

  - id: mosquitto/config-invalid
    title: 'The mosquitto configuration is invalid or unreadable'
    severity: error
    match:
      - match: 'Error found at {file:path}'
        role: pointer
        any-program: true
      - 'Unable to open config file'
      - 'Unable to open pwfile "{file}"'
      - 'Unknown configuration variable "{name}"'
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: Error found at /mosquitto/config/mosquitto.conf:4.'
        - 'Error: Unable to open config file /mosquitto/config/mosquitto.conf.'
        - '1767607200: Error: Unable to open pwfile "/mosquitto/config/passwd".'
        - '1767607200: Error: Unknown configuration variable "listner".'
      no-match:
        - '1767607200: Client probe disconnected.'

  - id: mosquitto/data-not-writable
    shows: denied-path
    title: 'mosquitto has no permission to write its data or log'
    severity: error
    match:
      - 'Error saving in-memory database, unable to open'
      - 'Unable to open log file {file:path} for writing'
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: Error saving in-memory database, unable to open /mosquitto/data/mosquitto.db.new for writing'
        - '1767607200: Error: Unable to open log file /mosquitto/log/mosquitto.log for writing.'
      no-match:
        - '1767607200: Client probe disconnected.'

  - id: mosquitto/listening
    title: 'mosquitto is listening'
    severity: info
    match:
      - 'Opening ipv4 listen socket on port {listening:port}.'
    unless:
      - '127.0.0.1'
    identifies: true
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: Opening ipv4 listen socket on port 1883.'
      no-match:
        - '1767607200: Client probe disconnected.'

  - id: mosquitto/local-only
    title: 'mosquitto accepts only local connections'
    severity: error
    match:
      - 'Starting in local only mode'
      - 'Create a configuration file which defines a listener to allow remote access'
    proves: 'From version 2.0 on, mosquitto without a listener line binds to the loopback only.'
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: Starting in local only mode. Connections will only be possible from clients running on this machine.'
        - '1767607200: Create a configuration file which defines a listener to allow remote access.'
      no-match:
        - '1767607200: Client probe disconnected.'

  - id: mosquitto/not-authorised
    title: 'mosquitto refuses a client'
    severity: error
    match:
      - 'disconnected, not authorised'
      - match: 'Connection Refused: not authori'
        class: wrong-credentials
        any-program: true
      - 'Connection Refused: bad user name or password'
    fix: Give the client a user and password from the broker's password_file.
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: Client probe disconnected, not authorised.'
        - 'Connection error: Connection Refused: not authorised.'
        - 'Connection error: Connection Refused: bad user name or password.'
      no-match:
        - '1767607200: Client probe disconnected.'

  - id: mosquitto/socket-error
    title: 'A mosquitto client did not disconnect cleanly'
    severity: neutral
    match:
      - match: 'Socket error on client'
        role: noise
        meaning: A client disconnected without closing the connection.
      - 'has exceeded timeout, disconnecting'
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: Socket error on client probe, disconnecting.'
        - '1767607200: Client probe has exceeded timeout, disconnecting.'
      no-match:
        - '1767607200: Client probe disconnected.'

  - id: mosquitto/started
    shows: ready
    title: 'mosquitto has started'
    severity: info
    match:
      - match: 'mosquitto version {version:word} running'
        role: ready
      - 'mosquitto version {version:word} starting'
    identifies: true
    source: 'eclipse/mosquitto src'
    examples:
      match:
        - '1767607200: mosquitto version 2.0.18 running'
        - '1767607200: mosquitto version 2.0.18 starting'
      no-match:
        - '1767607200: Client probe disconnected.'
