product: mosquitto
images: [eclipse-mosquitto]
ready:
  - 'mosquitto version {} running'
refuses:
  - says: 'Starting in local only mode. Connections will only be possible from clients running on this machine.'
    class: listens-elsewhere
    object: listener
    means: From 2.0 on it only answers itself when no listener is configured; other containers and the host are refused.
    fix: Mount a mosquitto.conf with listener 1883 and a password_file.
    versions: ">=2.0"
    source: eclipse-mosquitto/mosquitto src/listeners.c @7b8aba10
  - says: 'Client {} [{}:{port}] disconnected: not authorised.'
    class: wrong-credentials
    object: allow_anonymous
    means: The client gave no or a wrong login; with an own listener anonymous clients are refused by default.
    fix: Give the client a user and password that password_file has.
    source: eclipse-mosquitto/mosquitto src/loop.c @7b8aba10
  - says: 'Unable to open config file {file}'
    class: file-missing
    object: '{file}'
    means: The file is not there or may not be read.
    fix: Mount it at /mosquitto/config/mosquitto.conf.
    source: eclipse-mosquitto/mosquitto src/conf.c @7b8aba10
  - says: "Config file '{file}' is a directory."
    class: file-missing
    object: '{file}'
    means: It was missing on the host, so Docker made a folder.
    fix: 'Docker made a folder because the file was missing on the host: remove that folder, create mosquitto.conf, then `docker compose -f {compose-file} up -d --force-recreate {service}`'
    source: eclipse-mosquitto/mosquitto src/conf.c @7b8aba10
  - says: 'Error found at {file}:{line}.'
    class: setting-invalid
    object: '{file}:{line}'
    means: The line before tells what is wrong.
    fix: Correct {file}:{line}.
    source: eclipse-mosquitto/mosquitto src/conf.c @7b8aba10
  - says: 'Unable to open pwfile "{file}".'
    class: path-not-permitted
    object: '{file}'
    means: The password file is missing or belongs to somebody else.
    fix: Mount {file} with mode 0700 and the owner 1883. If there is none yet, make it with mosquitto_passwd -c, which overwrites an existing file.
    source: eclipse-mosquitto/mosquitto plugins/password-file/password_parse.c @7b8aba10
  - says: 'Unable to open log file {file} for writing.'
    class: path-not-permitted
    object: '{file}'
    means: The log folder cannot be written.
    fix: 'Write log_dest stdout, or give the folder to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1883:1883 /mosquitto/log`'
    source: eclipse-mosquitto/mosquitto src/logging.c @7b8aba10
  - says: 'Error: Address in use'
    class: port-taken
    means: Its port is already in use.
    fix: 'Remove network_mode: host, or change listener.'
    source: eclipse-mosquitto/mosquitto src/net.c @7b8aba10 with the C library text
  - says: 'Unable to load server certificate "{file}". Check certfile.'
    class: tls
    object: '{file}'
    means: The certificate cannot be read.
    fix: Give uid 1883 the right to read it.
    source: eclipse-mosquitto/mosquitto src/http_api.c @7b8aba10
  - says: 'Unable to load server key file "{file}". Check keyfile.'
    class: tls
    object: '{file}'
    means: The key cannot be read.
    fix: Check the path in keyfile, and let uid 1883 read the file.
    source: eclipse-mosquitto/mosquitto src/http_api.c @7b8aba10
  - says: "Couldn't open database."
    class: data-damaged
    object: mosquitto.db
    means: The saved state is damaged or from another version.
    fix: 'Read the line before: mosquitto.db may be unreadable for uid 1883, or damaged. Copy it before you change anything; it holds the retained messages and queues.'
    source: eclipse-mosquitto/mosquitto src/mosquitto.c @7b8aba10
harmless:
  - says: 'File {} has world readable permissions. Future versions will refuse to load this file.'
    why: Set its mode to 0700.
  - says: 'closed its connection'
    why: A client went away.
  - says: 'Socket error on client'
    why: A client went away without saying so.
data:
  - {path: /mosquitto/data, uid: 1883}
  - {path: /mosquitto/log, uid: 1883}
