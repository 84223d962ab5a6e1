product: redis
images: [redis, redis/redis-stack, redis/redis-stack-server, bitnami/redis, bitnamilegacy/redis, bitnami/redis-sentinel, redislabs/redisearch, redislabs/rejson]
ready:
  - 'Ready to accept connections'
  - 'The server is now ready to accept connections'
refuses:
  - says: 'NOAUTH Authentication required.'
    class: wrong-credentials
    object: requirepass
    means: The server has a password and the client sent none.
    fix: Put the password in the client's address (redis://:password@redis:6379).
    source: redis/redis src/server.c @4f8cdc2a
  - says: 'WRONGPASS invalid username-password pair or user is disabled.'
    class: wrong-credentials
    means: The password or the ACL user is wrong.
    fix: Use the password given to --requirepass; leave out the user name or use default when no ACL is set.
    source: redis/redis src/acl.c @4f8cdc2a
  - says: 'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?'
    class: wrong-credentials
    object: requirepass
    means: The client sends a password, but the server has none.
    fix: 'Add command: redis-server --requirepass ..., as the official image does not read REDIS_PASSWORD.'
    source: redis/redis src/acl.c @4f8cdc2a
  - says: "Fatal error, can't open config file '{path}': No such file or directory"
    class: file-missing
    object: '{path}'
    means: 'The config file named in command: is not in the container, or a folder was made in its place by a bind mount.'
    fix: Create the file on the host before the first up, and mount the file or its folder.
    source: redis/redis src/config.c @4f8cdc2a
  - says: '*** FATAL CONFIG FILE ERROR (Redis {version}) ***'
    class: setting-invalid
    means: 'A line of the config or an option of command: is refused; the next lines quote it and give the reason.'
    fix: Correct that option; with an empty ${REDIS_PASSWORD} the reason is a wrong number of arguments.
    source: redis/redis src/config.c @4f8cdc2a
  - says: "Can't handle RDB format version {version}"
    class: data-version
    object: '{version}'
    means: dump.rdb was written by a newer server (or by Valkey or KeyDB of another line).
    fix: Use an image at least as new as the one that wrote the file. Do not delete dump.rdb.
    source: redis/redis src/rdb.c @4f8cdc2a
  - says: 'Fatal error loading the DB, check server logs. Exiting.'
    class: data-damaged
    object: dump.rdb
    means: The snapshot cannot be read; the lines above tell why.
    fix: Restore a good dump.rdb, or check the file with redis-check-rdb; removing it loses the data.
    source: redis/redis src/server.c @4f8cdc2a
  - says: 'Bad file format reading the append only file {file}: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'
    class: data-damaged
    object: '{file}'
    means: The append-only log has a damaged part, mostly after a hard stop or a full disk.
    fix: Copy the volume, run redis-check-aof --fix on the file in a throw-away container; what follows the damage is lost.
    source: redis/redis src/aof.c @4f8cdc2a
  - says: "Can't open or create append-only dir {path}: Permission denied"
    class: path-not-permitted
    object: '{path}'
    means: The redis user may not write in the data folder.
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R redis:redis /data`'
    versions: ">=7.0"
    source: redis/redis src/aof.c @4f8cdc2a; redis/docker-library-redis docker-entrypoint.sh @e5650da9
  - says: 'Failed opening the temp RDB file {file} (in server root dir {path}) for saving: Permission denied'
    class: path-not-permitted
    object: '{path}'
    means: The server cannot write its snapshot into the data folder.
    fix: 'Correct the owner of the folder that is mounted at /data. If the line names another folder, somebody changed it through an open port: close the port and restart the container.'
    source: redis/redis src/rdb.c @4f8cdc2a; redis/docker-library-redis docker-entrypoint.sh @e5650da9
  - says: 'MISCONF Redis is configured to save RDB snapshots'
    class: disk-full
    object: stop-writes-on-bgsave-error
    means: 'Writes are refused because the last snapshot failed: no space, no rights, or no memory for the fork.'
    fix: Look in the server log for the reason of the failed save and repair that; switching the option off only hides it.
    source: redis/redis src/script.c @4f8cdc2a
  - says: "Can't save in background: fork: Cannot allocate memory"
    class: out-of-memory
    object: overcommit_memory
    means: The kernel refuses the copy of the process that writes the snapshot.
    fix: Set vm.overcommit_memory=1 on the host and leave memory free; it cannot be set in the compose file.
    source: redis/redis src/rdb.c @4f8cdc2a
  - says: "OOM command not allowed when used memory > 'maxmemory'."
    class: out-of-memory
    object: maxmemory
    means: The memory limit of the server is reached and its policy forbids eviction.
    fix: Raise maxmemory, or set maxmemory-policy allkeys-lru where it is only a cache.
    source: redis/redis src/server.c @4f8cdc2a
  - says: 'Failed listening on port {port} ({type}), aborting.'
    class: port-taken
    object: '{port}'
    means: The port is in use in this network namespace; the warning just above has the reason.
    fix: 'Remove network_mode: host, or stop the other Redis.'
    versions: ">=7.2"
    source: redis/redis src/cluster_legacy.c @4f8cdc2a
  - says: 'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user.'
    class: refused-by-policy
    object: protected-mode
    means: Without a password and a bind line the server only answers itself.
    fix: Set a password with --requirepass, and give it to the clients.
    source: redis/redis src/networking.c @4f8cdc2a
  - says: 'Module {path} failed to load:'
    class: module-missing
    object: '{path}'
    means: A loadmodule line names a library that is missing or does not fit.
    fix: Use redis/redis-stack-server or Redis 8, which bring the modules, and correct the path.
    source: redis/redis src/module.c @4f8cdc2a
  - says: '<jemalloc>: Unsupported system page size'
    class: wrong-platform
    object: page size
    means: The memory allocator was built for 4 KB pages, but the kernel uses larger ones (Raspberry Pi 5, some ARM hosts).
    fix: Use a newer tag or the Alpine or Debian variant with a fitting build, or boot the 4 KB kernel (kernel=kernel8.img).
    source: jemalloc/jemalloc src/pages.c @295e4894
  - says: 'LOADING Redis is loading the dataset in memory'
    class: not-ready-yet
    means: The server is up but still reads its data; clients are told to wait.
    fix: 'Let clients retry or use depends_on with condition: service_healthy and redis-cli ping as the check.'
    source: redis/redis src/server.c @4f8cdc2a
  - says: 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: ALLOW_EMPTY_PASSWORD
    means: The Bitnami image wants a password before it starts.
    fix: Set REDIS_PASSWORD.
    source: bitnami/containers
  - says: 'Wrong signature trying to load DB from file'
    class: data-damaged
    object: dump.rdb
    means: 'The saved data file is no Redis file: it is damaged or was replaced by something else.'
    fix: Put a backup of dump.rdb in its place. If the port was open to the internet without a password, treat the machine as attacked.
    source: redis/redis src/rdb.c
  - says: 'Short read or OOM loading DB. Unrecoverable error, aborting now'
    class: data-damaged
    object: dump.rdb
    means: The saved data file ends too early, mostly after a full disk or a cut-off copy.
    fix: Restore a backup of dump.rdb. Moving the file away lets the server start, but without its data.
    source: redis/redis src/rdb.c
  - says: 'Unexpected end of file reading the append only file'
    class: data-damaged
    object: appendonlydir
    means: The last write to the append-only file was cut off.
    fix: Copy the file, then repair it with redis-check-aof --fix; the last commands can be lost.
    source: redis/redis src/aof.c; redis/redis src/redis-check-aof.c @4f8cdc2a
  - says: "Can't open the log file"
    class: path-not-permitted
    object: logfile
    means: The file of the option logfile cannot be written.
    fix: Remove the option logfile, so that the log goes to docker logs, or give the folder to the user of the server.
    source: redis/redis src/config.c
  - says: "READONLY You can't write against a read only replica"
    class: setting-invalid
    object: replicaof
    means: A client writes to a copy, not to the main server.
    fix: Let the client connect to the main server; `docker compose -f {compose-file} exec {service} redis-cli info replication` names it.
    source: redis/redis src/server.c
  - says: 'CLUSTERDOWN The cluster is down'
    class: cluster-membership
    object: cluster
    means: Some of the slots of the cluster are served by nobody.
    fix: Start the missing members; `docker compose -f {compose-file} exec {service} redis-cli cluster nodes` lists them.
    source: redis/redis src/cluster.c
  - says: 'Error condition on socket for SYNC'
    class: connection-refused
    object: replicaof
    means: The copy does not reach the main server.
    fix: Check that the main server runs, and the host and port in replicaof.
    source: redis/redis src/replication.c
harmless:
  - says: 'Memory overcommit must be enabled!'
    why: A hint on a host setting; the server works, only snapshots may fail when memory is short.
  - says: 'no config file specified, using the default config.'
    why: Ordinary in containers.
  - says: 'The TCP backlog setting of {} cannot be enforced because /proc/sys/net/core/somaxconn is set to the lower value of'
    why: A performance hint.
  - says: 'Possible SECURITY ATTACK detected.'
    why: Something spoke HTTP to the port, often a health check or a browser; serious only when the port is open to the internet.
  - says: 'User requested shutdown...'
    why: Somebody stopped the container.
  - says: 'Increased maximum number of open files to'
    why: Ordinary at the start.
  - says: 'Error accepting a client connection:'
    why: One client spoke without TLS, or TLS to a plain port; the server is well.
data:
  - {path: /data, uid: 999, note: dump.rdb and appendonlydir}
  - {path: /bitnami/redis/data, uid: 1001, note: Bitnami images}
