product: postgres
images: [postgres, postgis/postgis, timescale/timescaledb, timescale/timescaledb-ha, pgvector/pgvector, ankane/pgvector, bitnami/postgresql, bitnamilegacy/postgresql, supabase/postgres, tensorchord/pgvecto-rs]
ready:
  - 'database system is ready to accept connections'
refuses:
  - says: 'Database is uninitialized and superuser password is not specified.'
    class: setting-missing
    object: POSTGRES_PASSWORD
    means: The data folder is empty and no password for the first superuser was given, so nothing is created.
    fix: Set POSTGRES_PASSWORD (or POSTGRES_PASSWORD_FILE) under environment; look for an unset ${...} or an .env that compose did not read.
    source: docker-library/postgres 17/alpine3.22/docker-entrypoint.sh @6edb0a8c
  - says: 'database files are incompatible with server'
    class: data-version
    object: PG_VERSION
    means: The data folder was written by another major version than the one of this image; the DETAIL line names both.
    fix: Put the old major version back in the image tag, dump with pg_dumpall, then load the dump into the new version on a fresh volume; deleting the volume instead loses all data.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48; PostgreSQL manual, Upgrading a PostgreSQL Cluster
  - says: 'in 18+, these Docker images are configured to store database data in a'
    class: data-version
    object: /var/lib/postgresql/data
    means: From 18 on the image keeps its data one folder below /var/lib/postgresql and stops when it sees older data or a mount on the old path.
    fix: For a new database mount the volume at /var/lib/postgresql instead of /var/lib/postgresql/data; for an old one go back to the earlier major version and move by dump or pg_upgrade.
    versions: ">=18"
    source: docker-library/postgres 17/alpine3.22/docker-entrypoint.sh @6edb0a8c; PostgreSQL manual, Upgrading a PostgreSQL Cluster
  - says: 'data directory "{path}" has wrong ownership'
    class: path-not-permitted
    object: '{path}'
    means: The server does not run as the user who owns the data folder.
    fix: 'Remove a user: line that does not fit, or give the folder to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R postgres:postgres /var/lib/postgresql`'
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48; docker-library/postgres docker-entrypoint.sh @6edb0a8c
  - says: 'data directory "{path}" has invalid permissions'
    class: path-not-permitted
    object: '{path}'
    means: The data folder is open to group or others; only 0700 and 0750 are accepted.
    fix: Set mode 0700 on the folder, or use a named volume where the host file system (Windows, SMB, NTFS) cannot keep modes.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48; docker-library/postgres docker-entrypoint.sh @6edb0a8c
  - says: 'initdb: error: could not change permissions of directory "{path}": Operation not permitted'
    class: path-not-permitted
    object: '{path}'
    means: The folder mounted for the data does not let the postgres user change its mode.
    fix: Use a named volume, or a bind mount on a Unix file system that belongs to the uid of the image.
    source: orioledb/postgres src/bin/initdb/initdb.c @6aeb4e48
  - says: 'directory "{path}" exists but is not empty'
    class: setting-invalid
    object: '{path}'
    means: 'The folder has files in it but no PG_VERSION: a lost+found of a fresh disk, a .gitkeep, or a first start that was cut off.'
    fix: Set PGDATA to a subfolder of the mount, for instance /var/lib/postgresql/data/pgdata. Check first that the folder holds no database of its own.
    source: orioledb/postgres src/bin/initdb/initdb.c @6aeb4e48
  - says: "chown: changing ownership of '{path}': Operation not permitted"
    class: path-not-permitted
    object: '{path}'
    means: The folder is on a disk that does not let the container change owners, as with NFS, SMB or NTFS.
    fix: Keep the data in a named volume instead of that folder.
    source: docker-library/postgres docker-entrypoint.sh @6edb0a8c
  - says: 'could not open file "{path}": Permission denied'
    class: path-not-permitted
    object: '{path}'
    means: A file of the data folder does not belong to the user of the server.
    fix: 'If {path} is in the data folder, give that back to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R postgres:postgres /var/lib/postgresql`'
    source: orioledb/postgres src/backend/storage/file/fd.c @6aeb4e48
  - says: 'password authentication failed for user "{user}"'
    class: wrong-credentials
    object: '{user}'
    means: A client sent another password than the one stored in the data folder, or that role is not there.
    fix: 'POSTGRES_PASSWORD only counts for the first start on an empty volume: change it with ALTER ROLE, or make the client use the old one.'
    source: orioledb/postgres src/backend/libpq/auth.c @6aeb4e48
  - says: 'role "{user}" does not exist'
    class: database-not-prepared
    object: '{user}'
    means: The client logs in as a role that this cluster never got, often because the volume was made with another POSTGRES_USER.
    fix: Create the role, or let the client and the health check use the name in POSTGRES_USER.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - says: 'psql:/docker-entrypoint-initdb.d/{script}: ERROR:'
    class: database-not-prepared
    object: /docker-entrypoint-initdb.d/{script}
    means: A script of the first start failed, so the database is only half prepared; it is not tried again on later starts.
    fix: 'Correct the script, then run the rest of it by hand: the image runs its scripts only at the first start.'
    source: seen in public reports
  - says: 'database "{database}" does not exist'
    class: database-not-prepared
    object: '{database}'
    means: The client asks for a database that was not created; without a name it asks for one named like the user.
    fix: 'Run CREATE DATABASE, or name the database in the client; POSTGRES_DB is only read on the first start. From pg_isready or psql health checks it is harmless: add -d.'
    source: orioledb/postgres src/backend/utils/init/postinit.c @6aeb4e48
  - says: 'no pg_hba.conf entry for host "{host}", user "{user}", database "{database}", {encryption}'
    class: refused-by-policy
    object: pg_hba.conf
    means: No access rule covers this client address, user and database, or the rules only allow TLS.
    fix: 'If {host} is a client of yours, add a host line for it to pg_hba.conf that asks for a password; or turn on TLS in the client when the text ends in: no encryption.'
    source: orioledb/postgres src/backend/libpq/auth.c @6aeb4e48
  - says: 'sorry, too many clients already'
    class: limit-reached
    object: max_connections
    means: All connection slots are in use.
    fix: 'Lower the pool sizes of the clients, put pgbouncer between, or raise max_connections through command: postgres -c max_connections=200.'
    source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
  - says: 'could not access file "{library}": No such file or directory'
    class: module-missing
    object: '{library}'
    means: shared_preload_libraries (or a function of the database) names a library that this image does not have.
    fix: Use the image that brings the extension (timescale, postgis, pgvector ...) or take the name out of the setting.
    source: orioledb/postgres src/bin/initdb/initdb.c @6aeb4e48
  - says: 'extension "{extension}" is not available'
    class: module-missing
    object: '{extension}'
    means: CREATE EXTENSION asks for an extension whose files are not in the image; a missing control file is named in the DETAIL line.
    fix: Change to the image with that extension and the same major version; the data volume can stay if the base system is the same.
    source: orioledb/postgres src/backend/commands/extension.c @6aeb4e48
  - says: 'lock file "{lockfile}" already exists'
    class: data-locked
    object: '{lockfile}'
    means: Another server uses the folder, or a lock of a killed container remains; the HINT line names the pid.
    fix: Make sure that only one container mounts the volume; remove postmaster.pid by hand only when no server runs, else the data breaks.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - says: 'could not locate a valid checkpoint record'
    class: data-damaged
    object: pg_wal
    means: The write-ahead log is damaged or incomplete, typical after a copy of a running database or a full disk.
    fix: Copy the data folder, then restore a backup. Do not delete files in pg_wal.
    source: orioledb/postgres src/backend/access/transam/xlogrecovery.c @6aeb4e48
  - says: 'could not write to file "{file}": No space left on device'
    class: disk-full
    object: '{file}'
    means: The disk under the data folder is full while the log is being written, and the server stops.
    fix: Free space on the disk of the volume (old images, logs, replication slots); never delete files in pg_wal by hand.
    source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
  - says: 'could not resize shared memory segment "{name}" to {} bytes: No space left on device'
    class: limit-reached
    object: shm_size
    means: The container's /dev/shm (64 MB by default) is too small for a parallel query.
    fix: 'Set shm_size: 256mb or more for the service.'
    source: orioledb/postgres src/backend/storage/ipc/dsm_impl.c @6aeb4e48
  - says: 'configuration file "{file}" contains errors'
    class: setting-invalid
    object: '{file}'
    means: One or more lines of the configuration are not accepted; each is named in a LOG line just before.
    fix: Correct those lines; after a change of major version remove settings that no longer exist.
    source: orioledb/postgres src/backend/utils/misc/guc.c @6aeb4e48
  - says: 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: POSTGRESQL_PASSWORD
    means: The Bitnami image wants a password before the first start.
    fix: Set POSTGRESQL_PASSWORD; newer tags also read POSTGRES_PASSWORD.
    source: bitnami/bitnami-docker-postgresql libpostgresql.sh @9feb666c
  - says: '"{path}" is not a valid data directory'
    class: data-damaged
    object: '{path}'
    means: 'The folder has files in it, but PG_VERSION is missing: a copy that was not finished, or the wrong folder.'
    fix: Mount the folder that holds PG_VERSION, or restore a backup.
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - says: 'could not write lock file "{lockfile}": No space left on device'
    class: disk-full
    object: '{lockfile}'
    means: The disk under the data folder is full, so the server cannot start.
    fix: 'Free space on that disk: `docker system df` shows what Docker uses. Never delete files in pg_wal by hand.'
    source: orioledb/postgres src/backend/utils/init/miscinit.c @6aeb4e48
  - says: 'unrecognized configuration parameter "{option}"'
    class: setting-invalid
    object: '{option}'
    means: This version does not know that setting, or the extension that brings it is not loaded.
    fix: 'Remove {option} from command: or postgresql.conf, or correct its spelling.'
    source: orioledb/postgres src/backend/utils/misc/guc.c @6aeb4e48
  - says: 'invalid value for parameter "{option}"'
    class: setting-invalid
    object: '{option}'
    means: The value of this setting is not accepted.
    fix: 'Correct {option} in command: or postgresql.conf.'
    source: orioledb/postgres src/backend/utils/misc/guc.c @6aeb4e48
  - says: 'could not map anonymous shared memory: Cannot allocate memory'
    class: out-of-memory
    object: shared_buffers
    means: The server asks for more shared memory than the container or the machine has.
    fix: Lower shared_buffers or raise the memory limit of the service.
    source: orioledb/postgres src/backend/port/sysv_shmem.c @6aeb4e48
  - says: 'was terminated by signal 9: Killed'
    class: out-of-memory
    object: mem_limit
    means: A process of the server was killed, mostly because memory ran out; all connections are cut and it recovers.
    fix: Raise the memory limit of the service, or lower work_mem and the number of connections.
    source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
  - says: 'could not load server certificate file "{file}"'
    class: tls
    object: '{file}'
    means: TLS is on, but the certificate is not there or cannot be read.
    fix: Mount {file}, or start with ssl=off.
    source: orioledb/postgres src/backend/libpq/be-secure-openssl.c @6aeb4e48
  - says: 'private key file "{file}" has group or world access'
    class: tls
    object: '{file}'
    means: The key of the certificate is readable by others, and the server refuses it.
    fix: Set mode 0600 and the owner postgres (0640 when root owns the file).
    source: orioledb/postgres src/backend/libpq/be-secure-common.c @6aeb4e48
  - says: 'could not create any TCP/IP sockets'
    class: port-taken
    object: listen_addresses
    means: The server can open its port on no address; the line before says why.
    fix: Change the port, stop the other server, or correct listen_addresses.
    source: orioledb/postgres src/backend/postmaster/postmaster.c @6aeb4e48
  - says: 'remaining connection slots are reserved for'
    class: limit-reached
    object: max_connections
    means: All connections for ordinary users are in use.
    fix: Lower the pool sizes of the clients, or raise max_connections in command:.
    source: orioledb/postgres src/backend/utils/init/postinit.c @6aeb4e48
  - says: 'pre-existing shared memory block'
    class: data-locked
    object: postmaster.pid
    means: An earlier server on the same data folder still runs.
    fix: Stop the other container that mounts this volume, then start again.
    source: orioledb/postgres src/backend/port/sysv_shmem.c @6aeb4e48
  - says: 'database is not accepting commands to avoid wraparound data loss'
    class: limit-reached
    object: autovacuum
    means: The server stops writes because old rows were not cleaned for too long.
    fix: Run VACUUM in that database as a superuser; look for old prepared transactions and replication slots.
    source: orioledb/postgres doc/src/sgml/maintenance.sgml @6aeb4e48
harmless:
  - says: 'the database system is starting up'
    why: A client came before recovery was done; it may try again in a moment.
  - says: 'database system was not properly shut down; automatic recovery in progress'
    why: The last stop was a kill; recovery runs by itself.
  - says: 'incomplete startup packet'
    why: A port probe opened a connection and closed it without talking.
  - says: 'invalid length of startup packet'
    why: Something that does not speak the protocol (a port probe, HTTP) knocked.
  - says: 'PostgreSQL Database directory appears to contain a database; Skipping initialization'
    why: Ordinary second start; it also means that POSTGRES_ variables and init scripts are not used.
  - says: 'initdb: warning: enabling "trust" authentication for local connections'
    why: Printed on every first start.
  - says: 'terminating connection due to administrator command'
    why: Clients are cut because the server stops or restarts, as in the first start.
  - says: 'received fast shutdown request'
    why: Somebody stopped the container, or the first start switches from the private to the public server.
  - says: 'PostgreSQL init process complete; ready for start up.'
    why: The first preparation ended; the server for others starts only after this line, so it is no proof that it serves.
  - says: 'duplicate key value violates unique constraint'
    why: One statement of a client was refused; the server is well.
  - says: 'could not receive data from client: Connection reset by peer'
    why: A client went away without saying so.
  - says: 'unexpected EOF on client connection'
    why: A client went away without saying so.
  - says: 'there is already a transaction in progress'
    why: A client opened a transaction twice.
  - says: 'could not accept SSL connection'
    why: A port probe, or a client that does not trust the certificate.
data:
  - {path: /var/lib/postgresql/data, uid: postgres, note: up to 17; uid 70 in Alpine tags}
  - {path: /var/lib/postgresql, uid: postgres, note: '18 and later; data in {major}/docker below it'}
  - {path: /bitnami/postgresql, uid: 1001, note: Bitnami images}
