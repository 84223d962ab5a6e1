product: listmonk
images: [listmonk/listmonk]
ready:
  - 'http server started on'
refuses:
  - says: 'the database does not appear to be setup. Run --install.'
    class: database-not-prepared
    object: '--install'
    means: The tables were never made.
    fix: 'Check that it points to the right database: the installation drops existing listmonk tables. Only on an empty one, run once: `docker compose -f {compose-file} run --rm {service} ./listmonk --install --idempotent --yes --config ''''`'
    source: knadh/listmonk cmd/main.go @911e0b77
  - says: 'there are {count} pending database upgrade(s)'
    class: data-version
    object: '--upgrade'
    means: The database is of an older version.
    fix: "Back up the database, then run once: `docker compose -f {compose-file} run --rm {service} ./listmonk --upgrade --yes --config ''`"
    source: knadh/listmonk cmd/upgrade.go @911e0b77
  - says: 'error connecting to DB: {cause}'
    class: connection-refused
    means: The database does not answer or refuses the login.
    fix: Use the service name of the database as host, with the same user and password.
    source: knadh/listmonk cmd/init.go @911e0b77
  - says: "config file not found. If there isn't one yet, run --new-config to generate one."
    class: file-missing
    object: config.toml
    means: There is no config.toml in the container.
    fix: Mount it at /listmonk/config.toml, or pass --config '' and set everything by LISTMONK_ variables.
    source: knadh/listmonk cmd/init.go @911e0b77
  - says: 'error loading config from file: {cause}'
    class: setting-invalid
    means: The configuration cannot be parsed, or a folder was mounted in its place.
    fix: Correct the line that it names.
    source: knadh/listmonk cmd/init.go @911e0b77
  - says: 'LISTMONK_ADMIN_USER should be min 3 chars and LISTMONK_ADMIN_PASSWORD should be min 8 chars'
    class: setting-invalid
    object: LISTMONK_ADMIN_PASSWORD
    means: Name or password of the first user is too short.
    fix: Use at least 3 and 8 characters.
    source: knadh/listmonk cmd/install.go @911e0b77
  - says: 'error running migration {version}: {cause}'
    class: data-version
    object: '{version}'
    means: A step of the upgrade failed in the database.
    fix: Read the reason in the line, and back up the database before you change it.
    source: knadh/listmonk cmd/upgrade.go @911e0b77
  - says: 'error starting HTTP server: {cause}'
    class: port-taken
    means: The web server cannot listen on its address.
    fix: Free the port or set another one.
    source: knadh/listmonk cmd/init.go @911e0b77
harmless:
  - says: 'no superadmin user created. Visit webpage to create user.'
    why: The first visitor makes the administrator.
  - says: 'skipping install as database appears to be already setup'
    why: The idempotent installation does this on each start.
data:
  - {path: /listmonk/uploads, note: 'uploaded media'}
