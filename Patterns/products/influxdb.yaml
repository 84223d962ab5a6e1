product: influxdb
images: [influxdb, quay.io/influxdb/influxdb3-core, bitnami/influxdb]
image-names: [influxdb]
repository: https://github.com/influxdata/influxdb
data:
  - {path: /var/lib/influxdb2, uid: 1000, note: "2.x, with /etc/influxdb2 for the client's settings"}
  - {path: /var/lib/influxdb, note: 1.x}
  - {path: /var/lib/influxdb3, note: version 3 core}
rules:
  - role: ready
    match:
      - 'msg=Listening'
      - 'Starting HTTP service'
  - match: 'missing parameter, cannot init InfluxDB'
    class: setting-missing
    meaning: DOCKER_INFLUXDB_INIT_MODE=setup needs user name, password, organisation and bucket; the field parameter names the missing one.
    fix: Set all four DOCKER_INFLUXDB_INIT_ variables.
    versions: "=2"
    source: influxdata/influxdata-docker influxdb/2.0/alpine/entrypoint.sh @d457cb93
  - match: "found invalid DOCKER_INFLUXDB_INIT_MODE, valid values are 'setup' and 'upgrade'"
    class: setting-invalid
    object: DOCKER_INFLUXDB_INIT_MODE
    meaning: DOCKER_INFLUXDB_INIT_MODE has an unknown value.
    fix: Use setup.
    versions: "=2"
    source: influxdata/influxdata-docker influxdb/2.0/alpine/entrypoint.sh @d457cb93
  - match: 'influxd took too long to start up'
    class: not-ready-yet
    object: INFLUXD_INIT_PING_ATTEMPTS
    meaning: The first start timed out, and the partially initialized data was removed.
    fix: Raise INFLUXD_INIT_PING_ATTEMPTS.
    versions: "=2"
    source: influxdata/influxdata-docker influxdb/2.0/alpine/entrypoint.sh @d457cb93
  - match: 'failed to autodetect usable V1 config or data dir, aborting upgrade'
    class: data-version
    meaning: Upgrade mode found no 1.x data.
    fix: Mount the old folder at /var/lib/influxdb and the new volume at /var/lib/influxdb2.
    versions: "=2"
    source: influxdata/influxdata-docker influxdb/2.0/alpine/entrypoint.sh @d457cb93
  - match: 'Failed opening bolt'
    class: path-not-permitted
    meaning: 'The file with users and buckets cannot be opened: permissions, or a lock by a second container (error timeout).'
    fix: "Use the folder from only one container, and make that container's user its owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /var/lib/influxdb2`"
    versions: "=2"
    source: influxdata/influxdb cmd/influxd/launcher/launcher.go @v2.7.9
    examples:
      match:
        - |
          influxdb-1  | lvl=error msg="Failed opening bolt" error="open /var/lib/influxdb2/influxd.bolt: permission denied"
          influxdb-1 exited with code 1
  - match: 'Incompatible InfluxDB 2.0 metadata found. File must be moved before influxd will start.'
    class: data-version
    meaning: 'The bolt file lists buckets that are not in the engine folder. That folder is missing or the wrong one, or the data is from an early 2.0 test version.'
    fix: 'Check that the engine folder that belongs to influxd.bolt is mounted. Do not move or delete that file: it holds the users, tokens and buckets.'
    versions: "=2"
    source: influxdata/influxdb cmd/influxd/launcher/launcher.go @v2.7.9
  - match: 'Failed to set up TCP listener'
    class: port-taken
    meaning: Port 8086 cannot be opened.
    fix: 'Remove network_mode: host, or change INFLUXD_HTTP_BIND_ADDRESS.'
    versions: "=2"
    source: influxdata/influxdb cmd/influxd/launcher/launcher.go @v2.7.9
  - match: 'Failed to load x509 key pair'
    class: tls
    meaning: Certificate or key cannot be read or do not belong together.
    fix: Check both files and their permissions.
    versions: "=2"
    source: influxdata/influxdb cmd/influxd/launcher/launcher.go @v2.7.9
  - match: 'unauthorized access'
    class: wrong-credentials
    object: token
    meaning: The client sent no token or one that this server does not know.
    fix: The token of DOCKER_INFLUXDB_INIT_ADMIN_TOKEN only applies on an empty volume; make a new one with influx auth create.
    versions: "=2"
    source: influxdata/influxdb influxdb3_server/src/http.rs @d7834110
  - match: 'run: open server: open tsdb store: {cause}'
    class: path-not-permitted
    meaning: The data folder of 1.x cannot be opened.
    fix: Correct what the rest of the line names. For permission denied, let the user of the container write /var/lib/influxdb.
    versions: "=1"
    source: influxdata/influxdb cmd/influxd/run/server.go @v1.8.9
  - match: 'run: parse config: {cause}'
    class: setting-invalid
    meaning: influxdb.conf is not valid TOML.
    fix: Correct the line that is named.
    versions: "=1"
    source: influxdata/influxdb cmd/influxd/run/command.go @v1.8.9
  - match: 'database not found: "{database}"'
    class: database-not-prepared
    object: '{database}'
    meaning: A client is writing to a database that has not been created.
    fix: Set INFLUXDB_DB before the first start, or run CREATE DATABASE.
    versions: "=1"
    source: influxdata/influxdb services/httpd/handler.go @v1.8.9
  - match: 'Cannot parse object store config: {cause}'
    class: setting-missing
    object: '--node-id'
    meaning: InfluxDB 3 Core does not start without a storage location.
    fix: Add --object-store=file --data-dir /var/lib/influxdb3 and --node-id to command:.
    versions: ">=3"
    source: influxdata/influxdb influxdb3/src/commands/serve.rs @d7834110
  - match: 'boltdb not found at configured path, but DOCKER_INFLUXDB_INIT_MODE not specified, skipping setup wrapper'
    role: noise
    meaning: First start without setup; the web page asks for it.
  - match: 'found existing boltdb file, skipping setup wrapper'
    role: noise
    meaning: Normal second start; the INIT variables are not used.
  - match: 'initialization complete, shutting down background influxd'
    role: noise
    meaning: Initialization has finished. The server for clients starts only after this line, so it may not be handling requests yet.
