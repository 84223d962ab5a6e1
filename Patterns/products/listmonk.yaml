product: listmonk
images: [listmonk/listmonk]
repository: https://github.com/knadh/listmonk
data:
  - {path: /listmonk/uploads, note: 'uploaded media'}
rules:
  - match: 'the database does not appear to be setup. Run --install.'
    class: database-not-prepared
    object: '--install'
    meaning: The tables were never created.
    fix: 'Check that it points to the right database: the installation drops existing listmonk tables. Only on an empty one, run once: `docker compose -f {compose-file} run --rm {service} ./listmonk --install --idempotent --yes`'
    source: knadh/listmonk cmd/main.go @911e0b77
  - match: 'there are {count} pending database upgrade(s)'
    class: data-version
    object: '--upgrade'
    meaning: The database is of an older version.
    fix: "Back up the database, then run once: `docker compose -f {compose-file} run --rm {service} ./listmonk --upgrade --yes`"
    source: knadh/listmonk cmd/upgrade.go @911e0b77
  - match: 'error connecting to DB: {cause}'
    class: connection-refused
    meaning: The database does not answer or refuses the login.
    fix: Use the service name of the database as host, with the same user and password.
    source: knadh/listmonk cmd/init.go @911e0b77
  - match: "config file not found. If there isn't one yet, run --new-config to generate one."
    class: file-missing
    object: config.toml
    meaning: There is no config.toml in the container.
    fix: Mount it at /listmonk/config.toml, or pass --config '' and set everything by LISTMONK_ variables.
    source: knadh/listmonk cmd/init.go @911e0b77
  - match: 'error loading config from file: {cause}'
    class: setting-invalid
    meaning: The configuration cannot be parsed, or a folder was mounted in its place.
    fix: Correct the line that it names.
    source: knadh/listmonk cmd/init.go @911e0b77
  - match: 'LISTMONK_ADMIN_USER should be min 3 chars and LISTMONK_ADMIN_PASSWORD should be min 8 chars'
    class: setting-invalid
    object: LISTMONK_ADMIN_PASSWORD
    meaning: Name or password of the first user is too short.
    fix: Use at least 3 characters for the name and 8 for the password.
    source: knadh/listmonk cmd/install.go @911e0b77
    examples:
      match:
        - |
          listmonk-1  | LISTMONK_ADMIN_USER should be min 3 chars and LISTMONK_ADMIN_PASSWORD should be min 8 chars
          listmonk-1 exited with code 1
  - match: 'error running migration {version}: {cause}'
    class: data-version
    object: '{version}'
    meaning: A step of the upgrade failed in the database.
    fix: Read the reason in the line, and back up the database before you change it.
    source: knadh/listmonk cmd/upgrade.go @911e0b77
  - match: 'error starting HTTP server: {cause}'
    class: port-taken
    meaning: The web server cannot listen on its address.
    fix: Free the port or set another one.
    source: knadh/listmonk cmd/init.go @911e0b77
  - match: 'no superadmin user created. Visit webpage to create user.'
    role: noise
    meaning: The first visitor creates the administrator account.
  - match: 'skipping install as database appears to be already setup'
    role: noise
    meaning: The idempotent installation does this on each start.
