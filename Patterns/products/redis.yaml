product: redis
images: [redis, redis/redis-stack, redis/redis-stack-server, bitnami/redis, bitnamilegacy/redis, bitnami/redis-sentinel, redislabs/redisearch, redislabs/rejson]
image-names: [redis, redis-stack-server]
repository: https://github.com/redis/redis
data:
  - {path: /data, uid: redis, store: true, volume: true, option: [--dir], note: dump.rdb and appendonlydir}
  - {path: /bitnami/redis/data, uid: 1001, of: bitnami, store: true}
query:
  server: [redis-server, valkey-server]
  # The title of the process has its port; in the host's network, 6379 may be another server's.
  run: |
    port=$(cat /proc/[0-9]*/cmdline | tr '\0' '\n' | sed -nE 's/^[^ ]*(redis|valkey)-server [^ ]*:([0-9]+).*/\2/p' | head -1)
    [ -n "$port" ] || exit 0
    [ -z "$REDIS_PASSWORD" ] || export REDISCLI_AUTH="$REDIS_PASSWORD"
    timeout 3 "$(command -v redis-cli || command -v valkey-cli)" -h 127.0.0.1 -p "$port" info | tr -d '\r' | while IFS=: read -r key value; do
      case $key in
        blocked_clients) echo "blocked-clients|$value" ;;
        maxclients) echo "max-sessions|$value" ;;
        used_memory) used=$value ;;
        maxmemory) echo "memory|$used|$value" ;;
      esac
    done
rules:
  - match: 'NOAUTH Authentication required.'
    class: wrong-credentials
    any-program: true
    object: requirepass
    meaning: The server has a password and the client sent none.
    fix: Put the password in the client's address (redis://:password@redis:6379).
    source: redis/redis src/server.c @4f8cdc2a
  - match: 'WRONGPASS invalid username-password pair or user is disabled.'
    class: wrong-credentials
    any-program: true
    meaning: The password or the ACL user is wrong.
    fix: Use the password given to --requirepass; leave out the user name or use default when no ACL is set.
    source: redis/redis src/acl.c @4f8cdc2a
  - match: 'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?'
    class: wrong-credentials
    any-program: true
    object: requirepass
    meaning: The client sends a password, but the server has none.
    fix: 'Add command: redis-server --requirepass ..., as the official image does not read REDIS_PASSWORD.'
    source: redis/redis src/acl.c @4f8cdc2a
  - match: "Fatal error, can't open config file '{path}': No such file or directory"
    class: file-missing
    object: '{path}'
    meaning: 'The config file named in command: is not in the container, or a bind mount created a folder in its place.'
    fix: Create the file on the host before the first start, and mount the file or its folder.
    source: redis/redis src/config.c @4f8cdc2a
    examples:
      match:
        - |
          redis-1  | Fatal error, can't open config file '/etc/redis/redis.conf': No such file or directory
          redis-1 exited with code 1
  - match: '*** FATAL CONFIG FILE ERROR (Redis {version}) ***'
    class: setting-invalid
    meaning: 'A line in the config file or an option in command: is invalid; the next lines quote it and give the reason.'
    fix: Correct the option that the log quotes; the line after it says what is wrong.
    source: redis/redis src/config.c @4f8cdc2a
  - match: 'Fatal error loading the DB, check server logs. Exiting.'
    role: pointer
    source: redis/redis src/server.c @4f8cdc2a
  - match:
      - 'Fatal error loading the DB: Permission denied'
      - "Fatal error: can't open the RDB file {file} for reading: Permission denied"
    class: path-not-permitted
    object: dump.rdb
    meaning: The server's user may not read the snapshot. Nothing shows that the file is damaged.
    fix: 'Keep the file, and make the container''s user its owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R redis:redis /data`'
    source: redis/redis src/server.c, src/rdb.c
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Fatal error loading the DB: Permission denied. Exiting.'
        - "1:M 05 Jan 2026 10:00:00.000 # Fatal error: can't open the RDB file dump.rdb for reading: Permission denied"
  - match: 'Bad file format reading the append only file {file}: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'
    class: data-damaged
    any-program: true
    object: '{file}'
    meaning: The append-only log has a damaged part, usually after a hard stop or a full disk.
    replaces-data: true
    source: redis/redis src/aof.c @4f8cdc2a
    examples:
      no-match:
        - 'Bad file format reading the append only file /data/main.db: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>: Permission denied'
  - match: "Can't open or create append-only dir {path}: Permission denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The redis user cannot write to the data folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R redis:redis /data`'
    versions: ">=7.0"
    source: redis/redis src/aof.c @4f8cdc2a; redis/docker-library-redis docker-entrypoint.sh @e5650da9
  - match: 'Failed opening the temp RDB file {file} (in server root dir {path}) for saving: Permission denied'
    class: path-not-permitted
    object: '{path}'
    meaning: The server cannot write its snapshot into the data folder.
    fix: 'Correct the owner of the folder that is mounted at /data. If the line names another folder, somebody changed it through an open port: close the port and restart the container.'
    source: redis/redis src/rdb.c @4f8cdc2a; redis/docker-library-redis docker-entrypoint.sh @e5650da9
  - match: "Can't save in background: fork: Cannot allocate memory"
    class: out-of-memory
    object: overcommit_memory
    meaning: The kernel refuses to fork the process that writes the snapshot.
    fix: Set vm.overcommit_memory=1 on the host and leave memory free; it cannot be set in the compose file.
    source: redis/redis src/rdb.c @4f8cdc2a
  - match: "OOM command not allowed when used memory > 'maxmemory'."
    class: out-of-memory
    any-program: true
    object: maxmemory
    meaning: The memory limit of the server is reached and its policy forbids eviction.
    fix: Raise maxmemory, or set maxmemory-policy allkeys-lru where it is only a cache.
    source: redis/redis src/server.c @4f8cdc2a
  - match: 'Failed listening on port {port} ({type}), aborting.'
    class: port-taken
    object: '{port}'
    meaning: The port is in use in this network namespace; the warning just above has the reason.
    fix: 'Remove network_mode: host, or stop the other Redis.'
    versions: ">=7.2"
    source: redis/redis src/cluster_legacy.c @4f8cdc2a
  - match: 'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user.'
    class: refused-by-policy
    any-program: true
    object: protected-mode
    meaning: Without a password and a bind line the server accepts only local connections.
    fix: Set a password with --requirepass, and give it to the clients.
    source: redis/redis src/networking.c @4f8cdc2a
  - match: 'Module {path} failed to load:'
    class: module-missing
    object: '{path}'
    meaning: A loadmodule line names a library that is missing or is not compatible.
    fix: Use redis/redis-stack-server or Redis 8, which include the modules, and correct the path.
    source: redis/redis src/module.c @4f8cdc2a
    examples:
      match:
        - |
          redis-1  | Module /modules/search.so failed to load: cannot open shared object file: No such file or directory
          redis-1 exited with code 1
  - match: '<jemalloc>: Unsupported system page size'
    class: wrong-platform
    object: page size
    meaning: The memory allocator was built for 4 KB pages, but the kernel uses larger ones (Raspberry Pi 5, some ARM hosts).
    fix: Use a newer tag or the Alpine or Debian variant with a compatible build, or boot the 4 KB kernel (kernel=kernel8.img).
    source: jemalloc/jemalloc src/pages.c @295e4894
  - match: 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: ALLOW_EMPTY_PASSWORD
    meaning: The Bitnami image requires a password before it starts.
    fix: Set REDIS_PASSWORD.
    source: bitnami/containers
  - match: 'Short read or OOM loading DB. Unrecoverable error, aborting now'
    class: data-damaged
    object: dump.rdb
    meaning: The saved data file is truncated, usually because of a full disk or an incomplete copy.
    replaces-data: true
    source: redis/redis src/rdb.c
    examples:
      no-match:
        - 'Short read or OOM loading DB. Unrecoverable error, aborting now: No space left on device'
  - match: 'Unexpected end of file reading the append only file'
    class: data-damaged
    object: appendonlydir
    meaning: The last write to the append-only file was truncated.
    fix: >-
      Stop the server and copy the volume, then repair the file with redis-check-aof --fix. It cuts off the end of the
      file, so compare the size before and after: more than the last commands can be lost.
    replaces-data: true
    source: redis/redis src/aof.c; redis/redis src/redis-check-aof.c @4f8cdc2a
    examples:
      match:
        - |
          redis-1  | Unexpected end of file reading the append only file
          redis-1 exited with code 1
      no-match:
        - 'Unexpected end of file reading the append only file: Permission denied'
  - match: "Can't open the log file"
    class: path-not-permitted
    object: logfile
    meaning: The file set by the logfile option is not writable.
    fix: Remove the logfile option so that the log goes to docker logs, or make the server's user the owner of the folder.
    source: redis/redis src/config.c
    examples:
      match:
        - |
          redis-1  | Can't open the log file: Permission denied
          redis-1 exited with code 1
  - match: "READONLY You can't write against a read only replica"
    class: setting-invalid
    any-program: true
    object: replicaof
    meaning: A client is writing to a replica instead of the primary.
    fix: Connect the client to the primary; `docker compose -f {compose-file} exec {service} redis-cli info replication` names it.
    source: redis/redis src/server.c
    examples:
      match:
        - |
          redis-1  | READONLY You can't write against a read only replica
  - match: 'CLUSTERDOWN The cluster is down'
    class: cluster-membership
    any-program: true
    object: cluster
    meaning: Some of the cluster's hash slots are not served by any node.
    fix: Start the missing members; `docker compose -f {compose-file} exec {service} redis-cli cluster nodes` lists them.
    source: redis/redis src/cluster.c
  - match: 'Error condition on socket for SYNC'
    class: connection-refused
    object: replicaof
    meaning: The replica cannot reach the primary.
    fix: Check that the primary is running and that the host and port in replicaof are correct.
    source: redis/redis src/replication.c
    examples:
      match:
        - |
          redis-1  | Error condition on socket for SYNC: Connection refused
  - match: 'Memory overcommit must be enabled!'
    role: noise
    meaning: This is advice about a host setting. The server works, but snapshots may fail when memory is low.
  - match: 'no config file specified, using the default config.'
    role: noise
    meaning: Normal in containers.
  - match: 'The TCP backlog setting of {} cannot be enforced because /proc/sys/net/core/somaxconn is set to the lower value of'
    role: noise
    meaning: A performance hint.
  - match: 'Possible SECURITY ATTACK detected.'
    role: noise
    meaning: The port received an HTTP request, often from a health check or a browser. This is serious only if the port is open to the internet.
  - match: 'User requested shutdown...'
    role: noise
    meaning: Somebody stopped the container.
  - match: 'Increased maximum number of open files to'
    role: noise
    meaning: Normal at startup.
  - match: 'Error accepting a client connection:'
    role: noise
    meaning: A client connected without TLS, or used TLS on a non-TLS port; the server is healthy.
  - match:
      - 'NOPERM this user has no permissions to access one of the channels'
      - 'NOPERM No permissions to access a channel'
    class: refused-by-policy
    any-program: true
    meaning: >-
      The ACL user may not use this pub/sub channel. Since Redis 7.0, a user has no channels unless its rules name them.
    fix: Add the channels that the client needs to the user's ACL rules, such as &events:*.
    source: redis/redis 00-RELEASENOTES @7.0.0; the wording is from its source code
    examples:
      match:
        - 'ReplyError: NOPERM this user has no permissions to access one of the channels used as arguments'
        - 'ReplyError: NOPERM No permissions to access a channel'
  - match: 'MODULE command not allowed. If the enable-module-command option'
    class: refused-by-policy
    any-program: true
    object: MODULE
    meaning: Since Redis 7.0, clients cannot load modules by default.
    fix: >-
      Load the module at the server's start with loadmodule in its configuration, and remove the MODULE command from the
      client.
    source: redis/redis 00-RELEASENOTES @7.0.0; the wording is from its source code
    examples:
      match:
        - 'ReplyError: ERR MODULE command not allowed. If the enable-module-command option is set to "local", you can run it from a local connection, otherwise you need to set this option in the configuration file, and then restart the server.'
  - match: 'CONFIG SET failed (possibly related to argument ''{setting}'') - can''t set protected config'
    class: refused-by-policy
    any-program: true
    object: '{setting}'
    meaning: Since Redis 7.0, clients cannot change the settings that decide which files the server writes.
    fix: >-
      Set {setting} in the server's configuration, and remove the CONFIG SET from the client. If that changes where the
      data is saved, save it and copy it there before the restart.
    source: redis/redis redis.conf and src/config.c @7.0.0
    examples:
      match:
        - 'ReplyError: ERR CONFIG SET failed (possibly related to argument ''dir'') - can''t set protected config'
  - match:
      - 'Duplicate user found. A user can only be defined once'
      - 'WARNING: Duplicate user ''{user}'' found on line'
    class: setting-invalid
    meaning: An ACL user is declared twice. Before Redis 7.0, the last declaration applied.
    fix: Keep only the user's last declaration in the configuration, the ACL file and the command.
    versions: ">=7.0"
    source: redis/redis 00-RELEASENOTES @7.0.0; the wording is from its source code
    examples:
      match:
        - |
          redis-1  | Error in user declaration 'app': Duplicate user found. A user can only be defined once in config files
          redis-1 exited with code 1

  - id: redis/aof-corrupt
    title: 'The append-only file of Redis is damaged or missing'
    severity: error
    match:
      - 'Bad file format reading the append only file {file:word}'
      - 'Unexpected end of file reading the append only file {file:word}'
      - 'AOF manifest file is not valid'
      - 'The AOF file appendonly.aof{} doesn''t exist'
    replaces-data: true
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Bad file format reading the append only file appendonly.aof.1.incr.aof: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'
        - '1:M 05 Jan 2026 10:00:00.000 # Unexpected end of file reading the append only file appendonly.aof.1.incr.aof. You can: 1) Make a backup of your AOF file'
        - '1:M 05 Jan 2026 10:00:00.000 # AOF manifest file is not valid'
        - '1:M 05 Jan 2026 10:00:00.000 # The AOF file appendonly.aof.1.base.rdb doesn''t exist'
      no-match:
        - 'Bad file format reading the append only file /data/main.db: No space left on device'
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/aof-truncated
    title: 'Redis removed an incomplete entry from its append-only file and started'
    severity: info
    match:
      - 'AOF loaded anyway because aof-load-truncated is enabled'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # AOF loaded anyway because aof-load-truncated is enabled'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/auth-failed
    title: 'A password for Redis is wrong'
    severity: error
    match:
      - 'WRONGPASS invalid username-password pair'
      - 'ERR invalid password'
    unless:
      - 'MASTER'
      - 'Master '
      - 'from master'
    proves: 'The password or user that a client sends is not what the server wants.'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ResponseError: WRONGPASS invalid username-password pair or user is disabled.'
        - 'redis.exceptions.ResponseError: ERR invalid password'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/auth-not-configured
    title: 'A client sends a password to a Redis that has none'
    severity: error
    match:
      - 'AUTH <password> called without any password configured'
      - 'Client sent AUTH, but no password is set'
    unless:
      - 'MASTER'
      - 'Master '
      - 'from master'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.AuthenticationError: AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?'
        - 'ERR Client sent AUTH, but no password is set'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/auth-required
    title: 'Redis requires a password, but a client sends none'
    severity: error
    match:
      - 'NOAUTH Authentication required'
      - 'NOAUTH HELLO must be called'
      - 'redis.exceptions.AuthenticationError: Authentication required'
    unless:
      - 'MASTER'
      - 'Master '
      - 'from master'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'ReplyError: NOAUTH Authentication required.'
        - 'NOAUTH HELLO must be called with the client already authenticated'
        - 'redis.exceptions.AuthenticationError: Authentication required.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/background-save-failed
    title: 'Redis could not save in the background'
    severity: warning
    match:
      - 'Background saving error'
      - 'Can''t save in background: fork: {why}'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Background saving error'
        - '1:M 05 Jan 2026 10:00:00.000 # Can''t save in background: fork: Cannot allocate memory'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/cannot-exit
    title: 'Redis did not exit because it could not save'
    severity: info
    match:
      - 'Error trying to save the DB, can''t exit'
    source: 'redis/redis src/server.c, and a recording of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Error trying to save the DB, can''t exit.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Saving the final RDB snapshot before exiting.'

  - id: redis/cluster-down
    title: 'The Redis cluster is down'
    severity: error
    match:
      - 'CLUSTERDOWN {why:rest}'
    check: Run `redis-cli cluster nodes` on a member, and start the members that it lists as failed.
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ClusterDownError: CLUSTERDOWN The cluster is down'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/config-invalid
    title: 'The Redis configuration is invalid or unreadable'
    severity: error
    match:
      - 'FATAL CONFIG FILE ERROR'
      - 'Fatal error, can''t open config file ''{path}'''
    unless:
      - 'Can''t chdir'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***'
        - '1:C 05 Jan 2026 10:00:00.000 # Fatal error, can''t open config file ''/usr/local/etc/redis/redis.conf'': Permission denied'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/connection-lost
    title: 'A client lost its connection to Redis'
    severity: neutral
    match:
      - 'Connection closed by server.'
      - 'Error while reading from {peer}: (104, '
      - 'Socket closed unexpectedly'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ConnectionError: Connection closed by server.'
        - 'redis.exceptions.ConnectionError: Error while reading from redis:6379 : (104, ''Connection reset by peer'')'
        - 'SocketClosedUnexpectedlyError: Socket closed unexpectedly'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/data-version
    title: 'The data was written by a newer Redis than this one'
    severity: error
    match:
      - match: 'Can''t handle RDB format version {version:int}'
        class: data-version
        any-program: true
        object: '{version}'
        meaning: dump.rdb was written by a newer server (or by a different release line of Valkey or KeyDB).
        fix: Use an image at least as new as the one that wrote the file. Do not delete dump.rdb.
        source: redis/redis src/rdb.c @4f8cdc2a
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Can''t handle RDB format version 12'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/exiting
    title: 'Redis exits cleanly'
    severity: neutral
    match:
      - 'Redis is now ready to exit, bye bye...'
    proves: 'The process finished any required save and exits.'
    proves-not: 'Why it ends.'
    source: 'redis/redis src/server.c @7.0, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Redis is now ready to exit, bye bye...'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/listening
    title: 'Redis is listening'
    severity: info
    match:
      - 'Running mode={mode:word} port={listening:port}.'
    identifies: true
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 * Running mode=standalone, port=6379.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/loading
    title: 'Redis is still loading its data'
    severity: neutral
    match:
      - match: 'LOADING Redis is loading the dataset in memory'
        class: not-ready-yet
        any-program: true
        meaning: The server is up but is still loading its data; clients are told to wait.
        fix: 'Let clients retry or use depends_on with condition: service_healthy and redis-cli ping as the check.'
        source: redis/redis src/server.c @4f8cdc2a
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.BusyLoadingError: LOADING Redis is loading the dataset in memory'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/master-unreachable
    title: 'A Redis replica cannot reach its master'
    severity: warning
    match:
      - 'Error condition on socket for SYNC: {why}'
      - 'Unable to connect to MASTER: {why}'
    check: Check that the primary runs, and that replicaof has its service name and inner port.
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:S 05 Jan 2026 10:00:00.000 # Error condition on socket for SYNC: Connection refused'
        - '1:S 05 Jan 2026 10:00:00.000 # Unable to connect to MASTER: Resource temporarily unavailable'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/max-clients
    title: 'All Redis connections are in use'
    severity: error
    match:
      - 'max number of clients reached'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ConnectionError: max number of clients reached'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/memory-limit
    title: 'Redis is at maxmemory and refuses writes'
    severity: error
    match:
      - 'command not allowed when used memory'
    proves-not: 'That the kernel killed something; this is Redis'' own limit.'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.OutOfMemoryError: OOM command not allowed when used memory > ''maxmemory''.'
        - 'redis.exceptions.OutOfMemoryError: command not allowed when used memory > ''maxmemory''.'
        - 'ReplyError: OOM command not allowed when used memory > ''maxmemory''.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/nofile
    title: 'The open file limit is too low for Redis'
    severity: warning
    match:
      - 'You requested maxclients of {wanted:int} requiring at least'
      - 'Current maximum open files is {limit:int}. maxclients has been reduced'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # You requested maxclients of 10000 requiring at least 10032 max file descriptors.'
        - '1:M 05 Jan 2026 10:00:00.000 # Current maximum open files is 1024. maxclients has been reduced to 992 to compensate for low ulimit.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/overcommit
    title: 'Redis asks for memory overcommit on the host'
    severity: neutral
    match:
      - 'emory overcommit must be enabled!'
      - 'overcommit_memory is set to 0!'
    proves-not: 'That anything is wrong now.'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail under low memory condition.'
        - '1:M 05 Jan 2026 10:00:00.000 # WARNING overcommit_memory is set to 0! Background save may fail under low memory condition.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/port-in-use
    title: 'Redis cannot bind its port'
    severity: error
    match:
      - 'Could not create server TCP listening socket {address:word} bind: Address already in use'
      - 'Failed listening on port {port:port}'
    also: [app/port-in-use]
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Warning: Could not create server TCP listening socket *:6379: bind: Address already in use'
        - '1:M 05 Jan 2026 10:00:00.000 # Failed listening on port 6379 (tcp), aborting.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/protected-mode
    title: 'Redis accepts only local connections: protected mode'
    severity: error
    match:
      - 'DENIED Redis is running in protected mode'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ResponseError: DENIED Redis is running in protected mode because protected mode is enabled'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/read-only-replica
    title: 'A client writes to a Redis replica'
    severity: warning
    match:
      - 'READONLY You can''t write against a read only'
    fix: Connect the client to the primary; `redis-cli info replication` on the server names it.
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ReadOnlyError: READONLY You can''t write against a read only replica.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/ready
    shows: ready
    title: 'Redis accepts connections'
    severity: info
    match:
      - match: 'Ready to accept connections'
        role: ready
        any-program: true
    identifies: true
    ends: ['redis/background-save-failed', 'redis/aof-corrupt', 'redis/loading']
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 * Ready to accept connections tcp'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/replica-auth
    title: 'A Redis replica cannot log in to its master'
    severity: error
    match:
      - 'MASTER aborted replication with an error: NOAUTH Authentication required'
      - 'Unable to AUTH to MASTER: {reason}'
      - '(Non critical) Master does not understand REPLCONF{}NOAUTH'
      - 'Error reply to PING from master: {}NOAUTH'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:S 05 Jan 2026 10:00:00.000 # MASTER aborted replication with an error: NOAUTH Authentication required.'
        - '1:S 05 Jan 2026 10:00:00.000 # Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled.'
        - '1:S 05 Jan 2026 10:00:00.000 * (Non critical) Master does not understand REPLCONF listening-port: -NOAUTH Authentication required.'
        - '1:S 05 Jan 2026 10:00:00.000 # Error reply to PING from master: ''-NOAUTH Authentication required.'''
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/replicating
    title: 'A Redis replica is in sync with its master'
    severity: info
    match:
      - 'MASTER <-> REPLICA sync: Finished with success'
      - 'Successful partial resynchronization with master'
    ends: ['redis/replica-auth', 'redis/master-unreachable']
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:S 05 Jan 2026 10:00:00.000 * MASTER <-> REPLICA sync: Finished with success'
        - '1:S 05 Jan 2026 10:00:00.000 * Successful partial resynchronization with master.'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/save-no-space
    shows: full-disk
    title: 'Redis cannot save: its volume is full'
    severity: error
    match:
      - 'Write error saving DB on disk{}No space left on device'
      - 'Error writing to the AOF file: No space left on device'
      - 'for saving: No space left on device'
      - 'Short write while writing to the AOF file'
    also: [app/no-space]
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '20:C 05 Jan 2026 10:00:00.000 # Write error saving DB on disk(rdbSaveRio): No space left on device'
        - '1:M 05 Jan 2026 10:00:00.000 # Error writing to the AOF file: No space left on device'
        - '20:C 05 Jan 2026 10:00:00.000 # Failed opening the temp RDB file temp-20.rdb (in server root dir /data) for saving: No space left on device'
        - '1:M 05 Jan 2026 10:00:00.000 # Short write while writing to the AOF file: (nwritten=10, expected=90)'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/save-not-permitted
    shows: denied-path
    title: 'Redis cannot write to its data folder'
    severity: error
    match:
      - 'for saving: Permission denied'
      - 'for saving: Read-only file system'
      - 'Can''t open the append-only file{}Permission denied'
      - 'Can''t open or create append-only dir {path:path}: {why}'
      - 'Can''t chdir to ''{path}'': {why}'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '20:C 05 Jan 2026 10:00:00.000 # Failed opening the temp RDB file temp-20.rdb (in server root dir /data) for saving: Permission denied'
        - '20:C 05 Jan 2026 10:00:00.000 # Failed opening the temp RDB file temp-20.rdb (in server root dir /data) for saving: Read-only file system'
        - '1:M 05 Jan 2026 10:00:00.000 # Can''t open the append-only file: Permission denied'
        - '1:M 05 Jan 2026 10:00:00.000 # Can''t open or create append-only dir appendonlydir: Permission denied'
        - '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) *** Can''t chdir to ''/data'': Permission denied'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/saved
    title: 'Redis saved its data'
    severity: info
    match:
      - 'Background saving terminated with success'
      - 'DB saved on disk'
    ends: ['redis/background-save-failed', 'redis/save-no-space', 'redis/save-not-permitted']
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving terminated with success'
        - '1:M 05 Jan 2026 10:00:00.000 * DB saved on disk'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/saves-into-system-folder
    title: 'Redis was told to save to a system folder'
    severity: error
    match:
      - 'in server root dir /etc{}) for saving'
      - 'in server root dir /var/spool{}) for saving'
      - 'in server root dir /root{}) for saving'
      - 'in server root dir /home{}) for saving'
      - 'in server root dir /usr{}) for saving'
      - 'in server root dir /var/www{}) for saving'
    also: [redis/save-not-permitted, redis/save-no-space]
    proves: >-
      Someone changed its data folder at run time. Attackers do this to install cron jobs and SSH keys
      through an open Redis.
    source: 'redis/redis src/rdb.c, and a public report'
    examples:
      match:
        - '27:C 15 Feb 2020 11:14:51.066 # Failed opening the RDB file dump.rdb (in server root dir /etc/crontabs) for saving: Permission denied'
        - '27:C 15 Feb 2020 11:14:51.066 # Failed opening the RDB file root (in server root dir /var/spool/cron) for saving: Permission denied'
      no-match:
        - '20:C 05 Jan 2026 10:00:00.000 # Failed opening the temp RDB file temp-20.rdb (in server root dir /data) for saving: Permission denied'

  - id: redis/shut-down
    title: 'Redis was asked to stop'
    severity: neutral
    match:
      - 'Received SIGTERM scheduling shutdown'
      - 'User requested shutdown'
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:signal-handler (1767607200) Received SIGTERM scheduling shutdown...'
        - '1:M 05 Jan 2026 10:00:00.000 # User requested shutdown...'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/snapshot-corrupt
    title: 'The snapshot of Redis cannot be read'
    severity: error
    match:
      - 'Short read or OOM loading DB'
      - match: 'Wrong signature trying to load DB from file'
        class: data-damaged
        object: dump.rdb
        meaning: 'The saved data file is not a Redis file: it is damaged or was replaced by something else. If the port was open to the internet without a password, treat the machine as attacked.'
        replaces-data: true
        source: redis/redis src/rdb.c
        examples:
          no-match:
            - 'Wrong signature trying to load DB from file: No space left on device'
      - 'Internal error in RDB reading'
      - 'Wrong RDB checksum'
    unless:
      - 'Can''t handle RDB format'
    replaces-data: true
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - '1:M 05 Jan 2026 10:00:00.000 # Short read or OOM loading DB. Unrecoverable error, aborting now.'
        - '1:M 05 Jan 2026 10:00:00.000 # Wrong signature trying to load DB from file'
        - '1:M 05 Jan 2026 10:00:00.000 # Internal error in RDB reading offset 0, function at rdb.c:3201 -> Unexpected EOF reading RDB file'
        - '1:M 05 Jan 2026 10:00:00.000 # Wrong RDB checksum expected: (12) but got (13). Aborting now.'
      no-match:
        - 'Short read or OOM loading DB: Permission denied'
        - '1:M 05 Jan 2026 10:00:00.000 # Fatal error loading the DB, check server logs. Exiting.'
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'

  - id: redis/starting
    title: 'Redis starts'
    severity: neutral
    match:
      - 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo'
      - '# Redis version={version}, bits={bits:int}, commit='
      - '# Configuration loaded$'
      - '# Server initialized$'
    proves: 'A Redis process starts; it writes these lines as warnings each time.'
    proves-not: 'That anything is wrong.'
    source: 'redis/redis src/server.c @7.0, and recordings of 7.0'
    examples:
      match:
        - '1:C 05 Jan 2026 10:00:00.000 # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo'
        - '1:C 05 Jan 2026 10:00:00.000 # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=1, just started'
        - '1:C 05 Jan 2026 10:00:00.000 # Configuration loaded'
        - '1:M 05 Jan 2026 10:00:00.000 # Server initialized'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
        - 'Configuration loaded from /etc/app.conf'
        - '1:M 05 Jan 2026 10:00:00.000 # Server initialized too late'

  - id: redis/writes-refused
    title: 'Redis refuses writes because it cannot save to disk'
    severity: error
    match:
      - match: 'MISCONF Redis is configured to save RDB snapshots'
        class: disk-full
        object: stop-writes-on-bgsave-error
        meaning: 'Writes are refused because the last snapshot failed: no space, no permissions, or no memory for the fork.'
        fix: Look in the server log for the reason of the failed save and repair that; switching the option off only hides it.
        source: redis/redis src/script.c @4f8cdc2a
      - 'MISCONF Errors writing to the AOF file'
    also: [app/no-space]
    source: 'redis/redis src, and recordings of 7.0'
    examples:
      match:
        - 'redis.exceptions.ResponseError: MISCONF Redis is configured to save RDB snapshots, but it''s currently unable to persist to disk.'
        - 'MISCONF Errors writing to the AOF file: No space left on device'
      no-match:
        - '1:M 05 Jan 2026 10:00:00.000 * Background saving started by pid 21'
