product: postgres
images: [postgres, postgis/postgis, timescale/timescaledb, timescale/timescaledb-ha, pgvector/pgvector, ankane/pgvector, bitnami/postgresql, bitnamilegacy/postgresql, supabase/postgres, tensorchord/pgvecto-rs]
image-names: [postgres, postgresql, postgis, pgvector, timescaledb]
repository: https://github.com/docker-library/postgres
data:
  - {path: /var/lib/postgresql/data, uid: postgres, store: true, volume: true, variable: PGDATA, note: up to 17}
  - {path: /var/lib/postgresql, uid: postgres, note: '18 and later; data in {major}/docker below it'}
  - {path: /bitnami/postgresql, uid: 1001, of: bitnami, store: true, variable: POSTGRESQL_DATA_DIR}
query:
  server: [postgres, postmaster]
  # Programs wait for advisory locks on purpose, as a standby does for its leader. Before version 14
  # the start of a wait is unknown. A role that sees only its own sessions gives no answer.
  run: |
    socket=$(grep -o '/.*/\.s\.PGSQL\.[0-9]*$' /proc/net/unix | while read -r path; do [ -S "$path" ] && echo "$path"; done | head -1)
    [ -n "$socket" ] || exit 0
    unset PGHOSTADDR PGSERVICE
    export PGCONNECT_TIMEOUT=2 PGAPPNAME=logtriage PGOPTIONS='-c statement_timeout=2000 -c default_transaction_read_only=on'
    export PGPASSWORD="${POSTGRES_PASSWORD:-${POSTGRESQL_PASSWORD:-$(cat "${POSTGRES_PASSWORD_FILE:-/dev/null}")}}"
    [ -z "$POSTGRES_USER_FILE" ] || POSTGRES_USER=$(cat "$POSTGRES_USER_FILE")
    exec psql -XAtwq -v ON_ERROR_STOP=1 -h "${socket%/*}" -p "${socket##*.}" \
      -U "${POSTGRES_USER:-${POSTGRESQL_USERNAME:-postgres}}" -d postgres \
      -c "select 'session', pid, host(client_addr),
            case when wait_event_type = 'Lock' and wait_event <> 'advisory' then 'waiting' else split_part(state, ' (', 1) end,
            extract(epoch from now() - case when wait_event_type = 'Lock' then waits.since else state_change end)::int,
            case when wait_event_type = 'Lock' then (pg_blocking_pids(pid))[1] end
          from pg_stat_activity left join (select pid, min((to_jsonb(l) ->> 'waitstart')::timestamptz) as since
            from pg_locks l where not granted group by pid) waits using (pid)
          where backend_type = 'client backend' and pid <> pg_backend_pid() and pg_has_role('pg_read_all_stats', 'usage')" \
      -c "select 'max-sessions', current_setting('max_connections') where pg_has_role('pg_read_all_stats', 'usage')"
  refusal: 'FATAL:  '
  passing: [too many, connection slots, the database system is]
  check: [-c, 'select pid, client_addr, state, pg_blocking_pids(pid) from pg_stat_activity']
  end-session: [-c, 'select pg_terminate_backend({id})']
rules:
  - match: 'Database is uninitialized and superuser password is not specified.'
    class: setting-missing
    object: POSTGRES_PASSWORD
    meaning: The data folder is empty and no password for the first superuser was given, so nothing is created.
    fix: Set POSTGRES_PASSWORD (or POSTGRES_PASSWORD_FILE) under environment; look for an unset ${...} or an .env that compose did not read.
    source: docker-library/postgres 17/alpine3.22/docker-entrypoint.sh @6edb0a8c
  - match: 'in 18+, these Docker images are configured to store database data in a'
    class: data-version
    any-program: true
    object: /var/lib/postgresql/data
    meaning: From 18 on the image keeps its data one folder below /var/lib/postgresql and stops when it sees older data or a mount on the old path.
    fix: For a new database mount the volume at /var/lib/postgresql instead of /var/lib/postgresql/data; for an old one go back to the earlier major version and move by dump or pg_upgrade.
    versions: ">=18"
    source: docker-library/postgres 17/alpine3.22/docker-entrypoint.sh @6edb0a8c; PostgreSQL manual, Upgrading a PostgreSQL Cluster
  - match: 'initdb: error: could not change permissions of directory "{path}": Operation not permitted'
    class: path-not-permitted
    object: '{path}'
    meaning: The folder mounted for the data does not let the postgres user change its mode.
    fix: >-
      Use a named volume, or a bind mount on a Unix file system that belongs to the uid of the image. A new volume
      starts empty, so stop the container and copy any existing files into it.
    source: orioledb/postgres src/bin/initdb/initdb.c @6aeb4e48
    examples:
      match:
        - |
          postgres-1  | initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Operation not permitted
          postgres-1 exited with code 1
  - match: "chown: changing ownership of '{path}': Operation not permitted"
    class: path-not-permitted
    object: '{path}'
    meaning: The folder is on a disk that does not let the container change owners, as with NFS, SMB or NTFS.
    fix: >-
      Keep the data in a named volume instead of that folder. A new volume starts empty, so stop the container and copy
      any existing files into it.
    source: docker-library/postgres docker-entrypoint.sh @6edb0a8c
    examples:
      match:
        - |
          postgres-1  | chown: changing ownership of '/var/lib/postgresql/data': Operation not permitted
          postgres-1 exited with code 1
  - match: 'could not open file "{path}": Permission denied'
    class: path-not-permitted
    object: '{path}'
    meaning: A file in the data folder is not owned by the user that the server runs as.
    fix: 'If {path} is in the data folder, restore that folder''s owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R postgres:postgres /var/lib/postgresql`'
    source: orioledb/postgres src/backend/storage/file/fd.c @6aeb4e48
    examples:
      match:
        - |
          postgres-1  | FATAL:  could not open file "global/pg_filenode.map": Permission denied
  - match: 'too many connections for role "{user}"'
    class: limit-reached
    any-program: true
    object: '{user}'
    meaning: The role has reached its own connection limit, which max_connections does not change.
    fix: Lower the pool sizes of its clients. If the limit of {user} is lower than intended, raise it with ALTER ROLE and CONNECTION LIMIT.
    source: PostgreSQL manual, ALTER ROLE
    examples:
      match:
        - 'postgres-1  | 2026-01-05 10:00:00.000 UTC [52] FATAL:  too many connections for role "shop"'
  - match: 'too many connections for database "{database}"'
    class: limit-reached
    any-program: true
    object: '{database}'
    meaning: The database has reached its own connection limit, which max_connections does not change.
    fix: Lower the pool sizes of its clients. If the limit of {database} is lower than intended, raise it with ALTER DATABASE and CONNECTION LIMIT.
    source: PostgreSQL manual, ALTER DATABASE
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  too many connections for database "shop"'
  - match: 'role "{user}" does not exist'
    class: database-not-prepared
    any-program: true
    object: '{user}'
    meaning: The client logs in as a role that was never created in this cluster, often because the volume was made with another POSTGRES_USER.
    fix: Let the client or the health check (pg_isready -U) use the name in POSTGRES_USER. Create the role only if a client needs its own.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - match: 'psql:/docker-entrypoint-initdb.d/{script}:{line}: ERROR:'
    class: database-not-prepared
    object: /docker-entrypoint-initdb.d/{script}
    meaning: An init script failed, so the database is only partly initialised. The script is not run again on later starts.
    fix: 'The image runs its scripts only at the first start. Correct {script}, take out what has already run, and run it with `{sql} -1 -v ON_ERROR_STOP=1 -f /docker-entrypoint-initdb.d/{script}`.'
    source: seen in public reports
  - match: 'database "{database}" does not exist'
    class: database-not-prepared
    any-program: true
    object: '{database}'
    meaning: The client asks for a database that was not created; without a name it asks for one named like the user.
    fix: 'Run CREATE DATABASE, or name the database in the client; POSTGRES_DB is only read on the first start. From pg_isready or psql health checks it is harmless: add -d.'
    source: orioledb/postgres src/backend/utils/init/postinit.c @6aeb4e48
  - match: 'no pg_hba.conf entry for host "{host}", user "{user}", database "{database}", {encryption}'
    class: refused-by-policy
    object: pg_hba.conf
    meaning: No access rule covers this client address, user and database, or the rules only allow TLS.
    fix: 'If {host} is a client of yours, add a host line for it to pg_hba.conf that asks for a password; or turn on TLS in the client if every such line ends in: no encryption.'
    source: orioledb/postgres src/backend/libpq/auth.c @6aeb4e48
  - match: 'could not access file "{library}": No such file or directory'
    class: module-missing
    any-program: true
    object: '{library}'
    meaning: shared_preload_libraries (or a function of the database) names a library that this image does not have.
    fix: Use the image that includes the extension (timescale, postgis, pgvector ...) or take the name out of the setting.
    source: orioledb/postgres src/bin/initdb/initdb.c @6aeb4e48
    examples:
      match:
        - |
          postgres-1  | FATAL:  could not access file "timescaledb": No such file or directory
          postgres-1 exited with code 1
  - match: 'extension "{extension}" is not available'
    class: module-missing
    any-program: true
    object: '{extension}'
    meaning: CREATE EXTENSION asks for an extension whose files are not in the image; a missing control file is named in the DETAIL line.
    fix: Change to the image with that extension and the same major version; the data volume can stay if the base system is the same.
    source: orioledb/postgres src/backend/commands/extension.c @6aeb4e48
  - match: 'lock file "{lockfile}" already exists'
    class: data-locked
    any-program: true
    object: '{lockfile}'
    meaning: Another server uses the folder, or a lock of a killed container remains; the HINT line names the pid.
    fix: Make sure that only one container mounts the volume; remove postmaster.pid by hand only when no server runs, else the data breaks.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - match: 'could not resize shared memory segment "{name}" to {} bytes: No space left on device'
    class: limit-reached
    object: shm_size
    meaning: The container's /dev/shm (64 MB by default) is too small for a parallel query.
    fix: 'Set shm_size: 256mb or more for the service.'
    source: orioledb/postgres src/backend/storage/ipc/dsm_impl.c @6aeb4e48
  - match: 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: POSTGRESQL_PASSWORD
    meaning: The Bitnami image requires a password before the first start.
    fix: Set POSTGRESQL_PASSWORD; newer tags also read POSTGRES_PASSWORD.
    source: bitnami/bitnami-docker-postgresql libpostgresql.sh @9feb666c
  - match: '"{path}" is not a valid data directory'
    class: data-damaged
    object: '{path}'
    meaning: 'The folder has files in it, but PG_VERSION is missing: a copy that was not finished, or the wrong folder.'
    fix: >-
      Mount the folder that holds PG_VERSION. If only that file is missing, stop the container, copy the folder, and
      give the copy the one from base/1. Only if that fails, restore a backup; changes since the backup are lost.
    replaces-data: true
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
    examples:
      match:
        - |
          postgres-1  | FATAL:  "/var/lib/postgresql/data" is not a valid data directory
          postgres-1 exited with code 1
      no-match:
        - '"/data/main.db" is not a valid data directory: Permission denied'
  - match: 'could not write lock file "{lockfile}": No space left on device'
    class: disk-full
    object: '{lockfile}'
    meaning: The disk that holds the data folder is full, so the server cannot start.
    fix: 'Free space on that disk: `docker system df` shows what Docker uses. Never delete files in pg_wal by hand.'
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - match: 'could not map anonymous shared memory: Cannot allocate memory'
    class: out-of-memory
    object: shared_buffers
    meaning: The server asks for more shared memory than the container or the machine has.
    usual-fix: true
    fix: Lower shared_buffers or raise the memory limit of the service.
    source: orioledb/postgres src/backend/port/sysv_shmem.c @6aeb4e48
  - match: 'was terminated by signal 9: Killed'
    class: out-of-memory
    object: mem_limit
    meaning: A process of the server was killed, usually because memory ran out; all connections are closed and the server recovers.
    usual-fix: true
    fix: Raise the memory limit of the service, or lower work_mem and the number of connections.
    source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
  - match: 'could not create any TCP/IP sockets'
    class: port-taken
    object: listen_addresses
    meaning: The server cannot bind its port on any address; the line before says why.
    fix: Change the port, stop the other server, or correct listen_addresses.
    source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
  - match: 'database is not accepting commands to avoid wraparound data loss'
    class: limit-reached
    object: autovacuum
    meaning: The server stops writes because old rows were not vacuumed for too long.
    fix: Run VACUUM in that database as a superuser; look for old prepared transactions and replication slots.
    source: orioledb/postgres doc/src/sgml/maintenance.sgml @6aeb4e48
  - match: 'database system was not properly shut down; automatic recovery in progress'
    role: noise
    meaning: The server was killed last time; recovery runs automatically.
  - match: 'already exists, skipping'
    role: noise
    meaning: A statement with IF NOT EXISTS found its table or index in place.
  - match: 'incomplete startup packet'
    role: noise
    any-program: true
    meaning: A port probe opened a connection and closed it without sending data.
  - match: 'invalid length of startup packet'
    role: noise
    any-program: true
    meaning: Something that does not speak the protocol (a port probe, HTTP) connected.
  - match: 'PostgreSQL Database directory appears to contain a database; Skipping initialization'
    role: noise
    meaning: Normal on every start after the first; it also means that POSTGRES_ variables and init scripts are not used.
  - match: 'initdb: warning: enabling "trust" authentication for local connections'
    role: noise
    meaning: Printed on every first start.
  - match: 'PostgreSQL init process complete; ready for start up.'
    role: noise
    meaning: Initialisation has finished. The server starts only after this line, so it may not be accepting connections yet.
  - match: 'duplicate key value violates unique constraint'
    role: noise
    meaning: One statement of a client was refused; the server is healthy.
  - match: 'could not receive data from client: Connection reset by peer'
    role: noise
    meaning: A client disconnected without closing the connection.
  - match: 'unexpected EOF on client connection'
    role: noise
    meaning: A client disconnected without closing the connection.
  - match: 'there is already a transaction in progress'
    role: noise
    meaning: A client opened a transaction twice.
  - match: 'could not accept SSL connection'
    role: noise
    meaning: A port probe, or a client that does not trust the certificate.
  - match: 'execution of the PostgreSQL server is not permitted'
    class: start-command-broken
    meaning: The command bypasses the entrypoint, which switches to the user postgres.
    fix: 'Keep the image''s entrypoint and begin the command with postgres, or set user: postgres.'
    examples:
      match:
        - '"root" execution of the PostgreSQL server is not permitted.'
  - match: 'The input is a PostgreSQL custom-format dump'
    class: setting-invalid
    meaning: psql reads only plain SQL.
    fix: 'Load the file with pg_restore.'
    examples:
      match:
        - 'ERROR The input is a PostgreSQL custom-format dump'
  - match: 'The collation in the database was created using version {old}, but the operating system provides version'
    class: data-version
    meaning: The image has another ICU or C library, which may sort text differently than the existing indexes.
    fix: >-
      Go back to the previous image variant. Or make a backup, run REINDEX on every index that uses the collation, and
      only then run the ALTER COLLATION statement of the hint.
    source: PostgreSQL manual, ALTER COLLATION, Notes
    examples:
      match:
        - |
          WARNING:  collation "de-x-icu" has version mismatch
          DETAIL:  The collation in the database was created using version 153.14, but the operating system provides version 153.120.
          db-1 exited with code 1

  - id: postgres/already-running
    title: 'The PostgreSQL data directory is locked'
    severity: error
    match:
      - 'lock file "postmaster.pid" already exists'
      - match: 'pre-existing shared memory block'
        class: data-locked
        object: postmaster.pid
        meaning: An earlier server on the same data folder still runs.
        fix: Stop the other container that mounts this volume, then start again.
        source: orioledb/postgres src/backend/port/sysv_shmem.c @6aeb4e48
      - match: 'lock file "{path}" is empty'
        class: data-damaged
        any-program: true
        replaces-data: true
        examples:
          no-match:
            - 'lock file "/data/main.db" is empty: No space left on device'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  lock file "postmaster.pid" already exists'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  pre-existing shared memory block (key 5432001, ID 0) is still in use'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  lock file "postmaster.pid" is empty'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/archive-failed
    title: 'PostgreSQL cannot archive its write-ahead log'
    severity: warning
    match:
      - 'archive command failed with exit code {code:int}'
    fix: >-
      Correct archive_command or its target; the DETAIL line has the command. Do not delete files in pg_wal, which
      grows until archiving works.
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  archive command failed with exit code 1'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/auth-failed
    title: 'A password for PostgreSQL is wrong or missing'
    severity: error
    match:
      - match: 'password authentication failed for user "{user}"'
        class: wrong-credentials
        any-program: true
        object: '{user}'
        meaning: The client's password does not match the one stored in the data folder, or that role does not exist.
        fix: 'POSTGRES_PASSWORD only applies to the first start on an empty volume: change it with ALTER ROLE, or make the client use the old one.'
        source: orioledb/postgres src/backend/libpq/auth.c @6aeb4e48
      - match: 'fe_sendauth: no password supplied'
        class: wrong-credentials
        any-program: true
      - 'client password must be a string'
    proves: 'The client sends no password, or not the one that the role has.'
    proves-not: 'Which of the two is the right one.'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  password authentication failed for user "shop"'
        - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: FATAL:  password authentication failed for user "shop"'
        - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: fe_sendauth: no password supplied'
        - 'Error: SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/cannot-fork
    title: 'PostgreSQL cannot start a process for a connection'
    severity: error
    match:
      - 'could not fork new process for connection'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  could not fork new process for connection: Resource temporarily unavailable'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/certificate-unusable
    title: 'PostgreSQL cannot use its certificate or key'
    severity: error
    match:
      - match: 'could not load server certificate file "{path}"'
        class: tls
        object: '{path}'
        meaning: TLS is on, but the certificate is not there or cannot be read.
        fix: Mount {path}.
        source: orioledb/postgres src/backend/libpq/be-secure-openssl.c @6aeb4e48
      - match: 'private key file "{path}" has group or world access'
        class: tls
        object: '{path}'
        meaning: The key of the certificate is readable by others, and the server refuses it.
        fix: Set mode 0600 and the owner postgres (0640 when root owns the file).
        source: orioledb/postgres src/backend/libpq/be-secure-common.c @6aeb4e48
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  could not load server certificate file "/certs/server.crt": No such file or directory'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  private key file "/certs/server.key" has group or world access'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/checkpoints-too-frequent
    title: 'Checkpoints occur too often'
    severity: neutral
    match:
      - 'checkpoints are occurring too frequently'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  checkpoints are occurring too frequently (9 seconds apart)'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/config-invalid
    title: 'A PostgreSQL setting is invalid or cannot be read'
    severity: error
    match:
      - match: 'unrecognized configuration parameter "{parameter}"'
        class: setting-invalid
        any-program: true
        object: '{parameter}'
        meaning: This version does not know that setting, or the extension that provides it is not loaded.
        fix: 'Remove {parameter} from command: or postgresql.conf, or correct its spelling.'
        source: orioledb/postgres src/backend/utils/misc/guc.c @6aeb4e48
      - match: 'configuration file "{path}" contains errors'
        class: setting-invalid
        object: '{path}'
        meaning: One or more lines of the configuration are not accepted; each is named in a LOG line just before.
        fix: Correct those lines; after a change of major version remove settings that no longer exist.
        source: orioledb/postgres src/backend/utils/misc/guc.c @6aeb4e48
      - 'could not access the server configuration file "{path}"'
      - match: 'invalid value for parameter "{parameter}"'
        class: setting-invalid
        object: '{parameter}'
        meaning: The value of this setting is not accepted.
        fix: 'Correct {parameter} in command: or postgresql.conf.'
        source: orioledb/postgres src/backend/utils/misc/guc.c @6aeb4e48
    fix: Correct the setting or the path of the configuration file that the line names.
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  unrecognized configuration parameter "max_conections" in file "/etc/postgresql.conf" line 3'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  configuration file "/etc/postgresql.conf" contains errors'
        - 'postgres: could not access the server configuration file "/etc/postgresql.conf": No such file or directory'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  invalid value for parameter "shared_buffers": "lots"'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/connection-lost
    title: 'A client lost its connection to PostgreSQL'
    severity: neutral
    match:
      - match: 'server closed the connection unexpectedly'
        class: peer-unreachable
        any-program: true
      - match: 'terminating connection due to administrator command'
        role: noise
        any-program: true
        meaning: Clients are disconnected because the server is stopping or restarting, as it does during the first start.
      - match: 'Connection terminated unexpectedly'
        class: peer-unreachable
        any-program: true
      - 'terminating connection because of crash of another server process'
    unless:
      - 'terminating background worker'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - 'psycopg2.OperationalError: server closed the connection unexpectedly'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  terminating connection due to administrator command'
        - 'Error: Connection terminated unexpectedly'
        - '2026-01-05 10:00:00.000 UTC [52] WARNING:  terminating connection because of crash of another server process'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/crash-recovery
    title: 'PostgreSQL recovers from an unclean shutdown'
    severity: info
    match:
      - match: 'automatic recovery in progress'
        role: noise
        any-program: true
      - 'all server processes terminated; reinitializing'
      - 'database system was interrupted; last known up at'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  database system was not properly shut down; automatic recovery in progress'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  all server processes terminated; reinitializing'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  database system was interrupted; last known up at 2026-01-05 09:59:00 UTC'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/data-not-writable
    shows: denied-path
    title: 'PostgreSQL cannot use its data directory'
    severity: error
    match:
      - 'could not change permissions of directory "{path}": Operation not permitted'
      - 'could not access directory "{path}": Permission denied'
      - 'could not create directory "{path}": Permission denied'
      - 'could not create directory "{path}": Read-only file system'
      - 'could not change permissions of directory "{path}": Read-only file system'
      - match: 'data directory "{path}" has wrong ownership'
        class: path-not-permitted
        any-program: true
        object: '{path}'
        meaning: The server does not run as the user who owns the data folder.
        fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R postgres:postgres /var/lib/postgresql`'
        examples:
          match:
            - |
              postgres-1  | FATAL:  data directory "/var/lib/postgresql/data" has wrong ownership
              postgres-1 exited with code 1
        source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48; docker-library/postgres docker-entrypoint.sh @6edb0a8c
      - match: 'data directory "{path}" has invalid permissions'
        class: path-not-permitted
        any-program: true
        object: '{path}'
        meaning: The data folder is open to group or others; only 0700 and 0750 are accepted.
        fix: >-
          Set mode 0700 on the folder, or use a named volume where the host file system (Windows, SMB, NTFS) cannot keep
          modes. A new volume starts empty, so stop the container and copy any existing files into it.
        source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48; docker-library/postgres docker-entrypoint.sh @6edb0a8c
        examples:
          match:
            - |
              postgres-1  | data directory "/var/lib/postgresql/data" has invalid permissions
              postgres-1 exited with code 1
      - 'could not create lock file "postmaster.pid": {why}'
      - 'could not open file "{path}postmaster.pid": {why}'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - 'initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Operation not permitted'
        - 'initdb: error: could not access directory "/var/lib/postgresql/data": Permission denied'
        - 'initdb: error: could not create directory "/var/lib/postgresql/data/pgdata": Permission denied'
        - 'initdb: error: could not create directory "/var/lib/postgresql/data/pgdata": Read-only file system'
        - 'initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Read-only file system'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  data directory "/var/lib/postgresql/data" has wrong ownership'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  data directory "/var/lib/postgresql/data" has invalid permissions'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  could not create lock file "postmaster.pid": Permission denied'
        - 'postgres: could not open file "/var/lib/postgresql/data/postmaster.pid": Permission denied'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/data-version
    title: 'The data directory does not match this PostgreSQL'
    severity: error
    match:
      - 'The data directory was initialized by PostgreSQL version {old:word}, which is not compatible with this version {new:word}'
      - match: 'database files are incompatible with server'
        class: data-version
        any-program: true
        object: PG_VERSION
        meaning: The data folder was written by another major version than the one of this image; the DETAIL line names both.
        fix: Put the old major version back in the image tag, dump with pg_dumpall, then load the dump into the new version on a fresh volume; deleting the volume instead loses all data.
        source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48; PostgreSQL manual, Upgrading a PostgreSQL Cluster
      - 'in {layout:int}+, these Docker images are configured to store database data in a'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] DETAIL:  The data directory was initialized by PostgreSQL version 14, which is not compatible with this version 15.20 (Debian 15.20-0+deb12u1).'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  database files are incompatible with server'
        - 'Error: in 18+, these Docker images are configured to store database data in a'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/database-asked-in-vain
    title: 'PostgreSQL was asked for a database that does not exist'
    severity: warning
    match:
      - '] FATAL:  database "{database}" does not exist'
      - '@{} FATAL:  database "{database}" does not exist'
    proves-not: 'That a client asked for it: a health check without -d asks for a database named after its user.'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  database "shop_prod" does not exist'
        - '2026-01-05 10:00:00.000 UTC [52] shop@shop_prod FATAL:  database "shop_prod" does not exist'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/database-missing
    title: 'A database that a client asks for does not exist'
    severity: error
    shows: missing-database
    match:
      - 'failed: FATAL:  database "{database}" does not exist'
      - 'FATAL: database "{database}" does not exist'
      - 'error: database "{database}" does not exist'
      - 'pq: database "{database}" does not exist'
      - 'InvalidCatalogNameError: database "{database}" does not exist'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: FATAL:  database "shop_prod" does not exist'
        - 'org.postgresql.util.PSQLException: FATAL: database "shop_prod" does not exist'
        - 'error: database "shop_prod" does not exist'
        - 'pq: database "shop_prod" does not exist'
        - 'asyncpg.exceptions.InvalidCatalogNameError: database "shop_prod" does not exist'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/deadlock
    title: 'PostgreSQL detected a deadlock'
    severity: neutral
    match:
      - 'deadlock detected'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  deadlock detected'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/statement-timeout
    title: 'PostgreSQL cancelled a statement that took too long'
    severity: neutral
    match: 'canceling statement due to statement timeout'
    check: >-
      If no lock blocks the statement (`pg_blocking_pids` in `pg_stat_activity`), find its slow part with EXPLAIN.
    source: 'a recording of PostgreSQL 15'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  canceling statement due to statement timeout'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  canceling statement due to lock timeout'
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  canceling statement due to user request'

  - id: postgres/lock-timeout
    title: 'PostgreSQL cancelled a statement that waited for a lock'
    severity: neutral
    match: 'canceling statement due to lock timeout'
    check: >-
      While it fails, `pg_blocking_pids` in `pg_stat_activity` names the session that holds the lock.
    source: 'the messages of PostgreSQL 15'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  canceling statement due to lock timeout'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  canceling statement due to statement timeout'

  - id: postgres/hba-rejected
    title: 'pg_hba.conf does not allow a client'
    severity: error
    match:
      - 'no pg_hba.conf entry for host "{from:word}", user "{user}", database "{database}"'
      - 'pg_hba.conf rejects connection for host "{from:word}", user "{user}"'
    also: [postgres/tls-demanded, postgres/hba-rejected-with-tls]
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", no encryption'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  pg_hba.conf rejects connection for host "172.18.0.4", user "shop", database "shop", SSL off'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/initdb-not-empty
    title: 'initdb finds a data directory that is neither empty nor a database'
    severity: error
    match:
      - match: 'directory "{path}" exists but is not empty'
        class: setting-invalid
        object: '{path}'
        meaning: 'The folder has files in it but no PG_VERSION: a lost+found of a fresh disk, a .gitkeep, or a first start that was cut off.'
        fix: Set PGDATA to a subfolder of the mount, for instance /var/lib/postgresql/data/pgdata. Check first that the folder holds no database of its own.
        source: orioledb/postgres src/bin/initdb/initdb.c @6aeb4e48
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/initialised
    title: 'The image has finished its first start'
    severity: info
    match: 'PostgreSQL init process complete; ready for start up.'
    ends: [~postgres/database-missing, ~postgres/database-asked-in-vain]
    proves: The temporary server has stopped, and the image has created the database of POSTGRES_DB.
    source: 'docker-library/postgres docker-entrypoint.sh'
    examples:
      match:
        - 'PostgreSQL init process complete; ready for start up.'
      no-match:
        - 'PostgreSQL Database directory appears to contain a database; Skipping initialization'

  - id: postgres/initialisation-skipped
    title: 'The database already existed, so POSTGRES_* had no effect'
    severity: info
    match:
      - 'Database directory appears to contain a database; Skipping initialization'
    proves-not: 'That the variables have changed since the database was created.'
    source: 'docker-library/postgres docker-entrypoint.sh'
    examples:
      match:
        - 'PostgreSQL Database directory appears to contain a database; Skipping initialization'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/listening-loopback
    title: 'PostgreSQL listens on localhost'
    severity: warning
    match:
      - match: 'listening on IPv4 address "127.0.0.1", port {port:port}'
        class: listens-elsewhere
        any-program: true
    proves: 'listen_addresses names localhost; no other container can connect.'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  listening on IPv4 address "127.0.0.1", port 5432'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/listening
    title: 'PostgreSQL is listening'
    severity: info
    match:
      - 'listening on IPv4 address "0.0.0.0", port {listening:port}'
      - 'listening on IPv6 address "::", port {listening:port}'
    identifies: true
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  listening on IPv4 address "0.0.0.0", port 5432'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  listening on IPv6 address "::", port 5432'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/no-space
    shows: full-disk
    title: 'PostgreSQL cannot write because its volume is full'
    severity: error
    match:
      - 'could not extend file "{path}": No space left on device'
      - match: 'could not write to file "{path}": No space left on device'
        class: disk-full
        object: '{path}'
        meaning: The disk that holds the data folder is full while the log is being written, and the server stops.
        fix: Free space on the disk of the volume (old images, logs, replication slots); never delete files in pg_wal by hand.
        source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
      - 'could not create file "{path}": No space left on device'
      - 'could not extend file "{path}": wrote only'
    also: [app/no-space]
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  could not extend file "base/16384/16397": No space left on device'
        - '2026-01-05 10:00:00.000 UTC [52] PANIC:  could not write to file "pg_wal/xlogtemp.72": No space left on device'
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  could not create file "base/16384/16397": No space left on device'
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  could not extend file "base/16384/16397": wrote only 4096 of 8192 bytes at block 12'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/page-corrupt
    title: 'A page of a PostgreSQL table is damaged'
    severity: error
    match:
      - 'invalid page in block {block:int} of relation {relation:word}'
    replaces-data: true
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  invalid page in block 0 of relation base/16384/16397'
      no-match:
        - 'invalid page in block 7 of relation main: Permission denied'
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/parallel-worker-ended
    title: 'PostgreSQL stops the parallel workers of a failed query'
    severity: neutral
    match:
      - 'terminating background worker "parallel worker" due to administrator command'
      - 'could not map dynamic shared memory segment'
      - 'could not attach to dynamic shared area'
    proves: 'A parallel query ended before its workers did.'
    proves-not: 'Why it ended: the query''s own error line says that.'
    source: 'postgres/postgres src/backend/access/transam/parallel.c @REL_16, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.586 UTC [53] FATAL:  terminating background worker "parallel worker" due to administrator command'
        - '2026-01-05 10:00:00.615 UTC [58] ERROR:  could not map dynamic shared memory segment'
        - '2026-01-05 10:00:00.595 UTC [55] ERROR:  could not attach to dynamic shared area'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/password-not-set
    title: 'No superuser password is set for the new database'
    severity: error
    match:
      - 'Database is uninitialized and superuser password is not specified'
    source: 'docker-library/postgres docker-entrypoint.sh'
    examples:
      match:
        - 'Error: Database is uninitialized and superuser password is not specified.'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/port-in-use
    title: 'PostgreSQL cannot bind its port'
    severity: error
    match:
      - 'could not bind IPv4 address "{address}": Address already in use'
      - 'could not bind IPv6 address "{address}": Address already in use'
    also: [app/port-in-use]
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  could not bind IPv4 address "0.0.0.0": Address already in use'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  could not bind IPv6 address "::": Address already in use'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/ready
    shows: ready
    title: 'PostgreSQL accepts connections'
    severity: info
    match:
      - match: 'database system is ready to accept connections'
        role: ready
      - 'database system is ready to accept read-only connections'
    identifies: true
    ends: ['postgres/starting-up', 'postgres/crash-recovery', 'postgres/server-process-killed', 'postgres/data-not-writable', 'postgres/data-version', 'postgres/wal-corrupt', 'postgres/no-space', 'postgres/password-not-set']
    proves-not: 'That clients can log in. The image starts it once without network while it initialises.'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  database system is ready to accept connections'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  database system is ready to accept read-only connections'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/relation-missing
    title: 'A query uses a table that does not exist'
    severity: neutral
    match:
      - 'relation "{table}" does not exist'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  relation "orders" does not exist at character 15'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/already-exists
    title: 'A statement tries to create an object that already exists'
    severity: neutral
    in: text
    match:
      - '] ERROR:  {:word} "{name}" already exists'
      - '] ERROR:  column "{name}" of relation "{}" already exists'
    source: 'postgres/postgres src/backend/catalog/heap.c; many programs create their tables at each start'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  relation "orders" already exists'
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  column "paid" of relation "orders" already exists'
      no-match:
        - 'psql:/m/1.sql:1: ERROR:  relation "orders" already exists'

  - id: postgres/role-missing
    title: "A client's role does not exist in PostgreSQL"
    severity: error
    match:
      - 'FATAL:  role "{user}" does not exist'
      - 'FATAL: role "{user}" does not exist'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  role "shop" does not exist'
        - 'org.postgresql.util.PSQLException: FATAL: role "shop" does not exist'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/server-process-killed
    title: 'A PostgreSQL server process was killed by a signal'
    severity: warning
    match:
      - 'server process (PID {pid:int}) was terminated by signal {signal:int}'
    proves: 'One backend died; all others were restarted.'
    proves-not: 'Who sent the signal: it may be the kernel, for lack of memory, or a person.'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  server process (PID 51) was terminated by signal 9: Killed'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/shared-buffers-too-large
    title: 'PostgreSQL cannot get the shared memory that its settings ask for'
    severity: error
    match:
      - 'could not map anonymous shared memory'
    fix: Lower shared_buffers or max_connections, or give the container more memory.
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  could not map anonymous shared memory: Cannot allocate memory'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/shm-too-small
    title: 'PostgreSQL cannot allocate shared memory: /dev/shm is too small'
    severity: error
    match:
      - 'could not resize shared memory segment "{segment}" to {bytes:int} bytes: No space left on device'
    proves: '/dev/shm of the container is smaller than a parallel query needs.'
    proves-not: 'That a disk is full.'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] ERROR:  could not resize shared memory segment "/PostgreSQL.3956197140" to 8409088 bytes: No space left on device'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/shut-down
    title: 'PostgreSQL was asked to stop'
    severity: neutral
    match:
      - match: 'received fast shutdown request'
        role: noise
        meaning: Somebody stopped the container, or the first start switches from the temporary server to the real one.
      - 'received smart shutdown request'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  received fast shutdown request'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  received smart shutdown request'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/starting-up
    title: 'PostgreSQL refuses a client because it is starting or stopping'
    severity: neutral
    match:
      - match: 'the database system is starting up'
        role: noise
        meaning: A client connected before recovery had finished; it may try again in a moment.
      - match: 'the database system is in recovery mode'
        class: not-ready-yet
        any-program: true
      - 'the database system is shutting down'
      - match: 'the database system is not yet accepting connections'
        class: not-ready-yet
        any-program: true
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  the database system is starting up'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  the database system is in recovery mode'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  the database system is shutting down'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  the database system is not yet accepting connections'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/hba-rejected-with-tls
    title: 'pg_hba.conf does not allow a client that uses TLS'
    severity: error
    match:
      - 'database "{database}", SSL encryption'
      - 'database "{database}", SSL on'
    also: [postgres/hba-rejected]
    fix: >-
      Add a line for this client's network, user and database to pg_hba.conf, with the method scram-sha-256, and reload
      the server. The first line that matches decides: if a line with reject refused the client, check whether that is
      meant, and put the new line above it.
    source: 'postgres/postgres src/backend/libpq/auth.c'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", SSL encryption'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", SSL on'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  pg_hba.conf rejects connection for host "172.18.0.4", user "shop", database "shop", SSL encryption'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", no encryption'

  - id: postgres/tls-demanded
    title: 'PostgreSQL refuses a client without TLS or a certificate'
    severity: error
    match:
      - 'database "{database}", no encryption'
      - 'database "{database}", SSL off'
      - 'connection requires a valid client certificate'
    also: [postgres/hba-rejected]
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", no encryption'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", SSL off'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  connection requires a valid client certificate'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/tls-not-offered
    title: 'A client requires TLS, but PostgreSQL has it off'
    severity: error
    match:
      - match: 'server does not support SSL, but SSL was required'
        class: tls
        any-program: true
      - match: 'The server does not support SSL connections'
        class: protocol-mismatch
        any-program: true
      - match: 'SSL is not enabled on the server'
        class: protocol-mismatch
        any-program: true
      - 'The server does not support SSL.'
      - 'server refused TLS connection'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - 'psycopg2.OperationalError: connection to server at "db" (172.18.0.2), port 5432 failed: server does not support SSL, but SSL was required'
        - 'Error: The server does not support SSL connections'
        - 'panic: pq: SSL is not enabled on the server'
        - 'org.postgresql.util.PSQLException: The server does not support SSL.'
        - 'failed to connect to `host=db user=app database=app`: tls error (server refused TLS connection)'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/too-many-clients
    title: 'PostgreSQL refuses clients because all connections are in use'
    severity: error
    match:
      - match: 'sorry, too many clients already'
        class: limit-reached
        any-program: true
        object: max_connections
        meaning: All connection slots are in use.
        fix: 'Lower the pool sizes of the clients, put pgbouncer between, or raise max_connections through command: postgres -c max_connections=200.'
        source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
      - match: 'remaining connection slots are reserved for'
        class: limit-reached
        object: max_connections
        meaning: All connections for ordinary users are in use.
        fix: Lower the pool sizes of the clients, or raise max_connections in command:.
        source: orioledb/postgres src/backend/utils/init/postinit.c @6aeb4e48
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  sorry, too many clients already'
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  remaining connection slots are reserved for non-replication superuser connections'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [52] FATAL:  too many connections for role "shop"'
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/user-unknown
    title: "PostgreSQL's user id has no name in the image"
    severity: error
    match:
      - 'could not look up effective user ID {uid:int}: user does not exist'
      - 'could not look up local user ID {uid:int}'
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - 'initdb: error: could not look up effective user ID 1234: user does not exist'
        - 'psql: error: could not look up local user ID 1234: user does not exist'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'

  - id: postgres/wal-corrupt
    title: 'PostgreSQL cannot read its write-ahead log'
    severity: error
    match:
      - match: 'could not locate a valid checkpoint record'
        class: data-damaged
        any-program: true
        object: pg_wal
        meaning: The write-ahead log is damaged or incomplete, typical after a copy of a running database or a full disk.
        replaces-data: true
        source: orioledb/postgres src/backend/access/transam/xlogrecovery.c @6aeb4e48
        examples:
          no-match:
            - 'could not locate a valid checkpoint record: Permission denied'
      - match: 'invalid primary checkpoint record'
        class: data-damaged
        any-program: true
        replaces-data: true
        examples:
          no-match:
            - 'invalid primary checkpoint record: No space left on device'
      - 'could not open file "pg_wal/{file}": No such file or directory'
      - 'invalid checkpoint record'
      - 'incorrect resource manager data checksum in record'
    replaces-data: true
    source: 'postgres/postgres src/backend, and recordings of 14 to 16'
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52] PANIC:  could not locate a valid checkpoint record'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  invalid primary checkpoint record'
        - '2026-01-05 10:00:00.000 UTC [52] PANIC:  could not open file "pg_wal/000000010000000000000001": No such file or directory'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  invalid checkpoint record'
        - '2026-01-05 10:00:00.000 UTC [52] LOG:  incorrect resource manager data checksum in record at 0/16B3740'
      no-match:
        - 'could not locate a valid checkpoint record: No space left on device'
        - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
  - match: 'could not create semaphores: No space left on device'
    class: kernel-setting
    meaning: The kernel allows fewer semaphores than PostgreSQL needs for its connections; the disk is not full.
    fix: Lower max_connections, or raise the kernel's limits SEMMNI and SEMMNS.
    source: PostgreSQL 15 manual, Server Start-up Failures; Managing Kernel Resources
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [1] FATAL:  could not create semaphores: No space left on device'
  - match: 'could not create shared memory segment: Invalid argument'
    class: kernel-setting
    object: kernel.shmmax
    meaning: PostgreSQL asks for a larger shared memory segment than the kernel allows.
    fix: Raise kernel.shmmax above the size in the next line, or lower shared_buffers.
    source: PostgreSQL 15 manual, Server Start-up Failures; Managing Kernel Resources
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [1] FATAL:  could not create shared memory segment: Invalid argument'
  - match: 'database "{database}" must be vacuumed within {:int} transactions'
    class: limit-reached
    object: '{database}'
    meaning: The database {database} is running out of transaction IDs, and will then refuse writes.
    fix: >-
      Run a plain VACUUM, without FULL, in that database as a superuser. If the warning stays, look for old open or
      prepared transactions and for replication slots that hold it back.
    source: PostgreSQL 15 manual, Routine Vacuuming
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [1] WARNING:  database "shop" must be vacuumed within 39985967 transactions'
  - match: 'hot standby is not possible because of insufficient parameter settings'
    class: setting-invalid
    meaning: A setting of the standby is lower than on the primary, so it cannot replay the primary's changes.
    fix: On the standby, raise the setting that the next line names to at least the primary's value, and restart it.
    source: PostgreSQL 15 manual, Hot Standby
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [1] WARNING:  hot standby is not possible because of insufficient parameter settings'
  - match: 'archive_mode enabled, yet archiving is not configured'
    class: setting-missing
    object: archive_command
    meaning: Archiving is on but has no destination, so WAL files accumulate on the disk.
    fix: Set archive_command, or configure the module in archive_library. Do not delete files from pg_wal.
    source: PostgreSQL 15 manual, Archive Module Callbacks
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [1] WARNING:  archive_mode enabled, yet archiving is not configured'
