product: valkey
images: [valkey/valkey, valkey/valkey-bundle, bitnami/valkey, bitnamilegacy/valkey]
image-names: [valkey]
repository: https://github.com/valkey-io/valkey
data:
  - {path: /data, uid: valkey, store: true, volume: true, option: [--dir], note: dump.rdb and appendonlydir}
  - {path: /bitnami/valkey/data, uid: 1001, of: bitnami, store: true}
query: {like: redis}
rules:
  - match: 'NOAUTH Authentication required.'
    class: wrong-credentials
    object: requirepass
    meaning: The server has a password and the client sent none.
    fix: Put the password in the client's address (redis://:password@redis:6379).
    source: valkey-io/valkey src/server.c @55bbbe09
  - match: 'WRONGPASS invalid username-password pair or user is disabled.'
    class: wrong-credentials
    meaning: The password or the ACL user is wrong.
    fix: Use the password given to --requirepass; leave out the user name or use default when no ACL is set.
    source: valkey-io/valkey src/acl.c @55bbbe09
  - match: 'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?'
    class: wrong-credentials
    object: requirepass
    meaning: The client sends a password, but the server has none.
    fix: 'Add command: valkey-server --requirepass ..., or VALKEY_EXTRA_FLAGS with the same option, as the image has no password variable.'
    source: valkey-io/valkey src/acl.c @55bbbe09
  - match: "Fatal error, can't open config file '{path}': No such file or directory"
    class: file-missing
    object: '{path}'
    meaning: 'The config file named in command: is not in the container, or a bind mount created a folder in its place.'
    fix: Create the file on the host before the first start, and mount the file or its folder.
    source: valkey-io/valkey src/config.c @55bbbe09
    examples:
      match:
        - |
          valkey-1  | Fatal error, can't open config file '/etc/valkey/valkey.conf': No such file or directory
          valkey-1 exited with code 1
  - match: '*** FATAL CONFIG FILE ERROR (Version {version}) ***'
    class: setting-invalid
    meaning: 'A line in the config file or an option in command: is invalid; the next lines quote it and give the reason.'
    fix: Correct the option that the log quotes; the line after it says what is wrong.
    source: valkey-io/valkey src/config.c @55bbbe09
  - match: "Can't handle RDB format version {version}"
    class: data-version
    object: '{version}'
    meaning: dump.rdb was written by a newer server (or by Redis 7.4 and later, whose files Valkey does not read).
    fix: Use an image at least as new as the one that wrote the file. Do not delete dump.rdb.
    source: valkey-io/valkey src/rdb.c @55bbbe09
  - match: 'Fatal error loading the DB, check server logs. Exiting.'
    role: pointer
    source: valkey-io/valkey src/server.c @55bbbe09
  - match: 'Bad file format reading the append only file {file}: make a backup of your AOF file, then use ./valkey-check-aof --fix <filename.manifest>'
    class: data-damaged
    object: '{file}'
    meaning: The append-only log has a damaged part, usually after a hard stop or a full disk.
    replaces-data: true
    source: valkey-io/valkey src/aof.c @55bbbe09
    examples:
      no-match:
        - 'Bad file format reading the append only file /data/main.db: make a backup of your AOF file, then use ./valkey-check-aof --fix <filename.manifest>: No space left on device'
  - match: "Can't open or create append-only dir {path}: Permission denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The valkey user cannot write to the data folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R valkey:valkey /data`'
    source: valkey-io/valkey src/aof.c @55bbbe09
  - match: 'Failed opening the temp RDB file {file} (in server root dir {path}) for saving: Permission denied'
    class: path-not-permitted
    object: '{path}'
    meaning: The server cannot write its snapshot into the data folder.
    fix: 'Correct the owner of the folder that is mounted at /data. If the line names another folder, somebody changed it through an open port: close the port and restart the container.'
    source: valkey-io/valkey src/rdb.c @55bbbe09
  - match: 'MISCONF Valkey is configured to save RDB snapshots'
    class: disk-full
    object: stop-writes-on-bgsave-error
    meaning: 'Writes are refused because the last snapshot failed: no space, no permissions, or no memory for the fork.'
    fix: Find the cause of the failed save in the server log and fix it; switching the option off only hides it.
    source: valkey-io/valkey src/script.c @55bbbe09
    examples:
      match:
        - |
          valkey-1  | MISCONF Valkey is configured to save RDB snapshots, but it's currently unable to persist to disk.
  - match: "Can't save in background: fork: Cannot allocate memory"
    class: out-of-memory
    object: overcommit_memory
    meaning: The kernel refuses to fork the process that writes the snapshot.
    fix: Set vm.overcommit_memory=1 on the host and leave memory free; it cannot be set in the compose file.
    source: valkey-io/valkey src/rdb.c @55bbbe09
  - match: "OOM command not allowed when used memory > 'maxmemory'."
    class: out-of-memory
    object: maxmemory
    meaning: The memory limit of the server is reached and its policy forbids eviction.
    fix: Raise maxmemory, or set maxmemory-policy allkeys-lru where it is only a cache.
    source: valkey-io/valkey src/server.c @55bbbe09
  - match: 'Failed listening on port {port} ({type}), aborting.'
    class: port-taken
    object: '{port}'
    meaning: The port is in use in this network namespace; the warning just above has the reason.
    fix: 'Remove network_mode: host, or stop the other server.'
    source: valkey-io/valkey src/cluster_legacy.c @55bbbe09
  - match: 'DENIED Running in protected mode because protected mode is enabled and no password is set for the default user.'
    class: refused-by-policy
    object: protected-mode
    meaning: Without a password and a bind line the server accepts only local connections.
    fix: Set a password with --requirepass, and give it to the clients.
    source: valkey-io/valkey src/networking.c @55bbbe09
  - match: 'Module {path} failed to load:'
    class: module-missing
    object: '{path}'
    meaning: A loadmodule line names a library that is missing or is not compatible.
    fix: Use valkey/valkey-bundle, which includes the modules, and correct the path.
    source: valkey-io/valkey src/module.c @55bbbe09
    examples:
      match:
        - |
          valkey-1  | Module /modules/search.so failed to load: cannot open shared object file: No such file or directory
          valkey-1 exited with code 1
  - match: '<jemalloc>: Unsupported system page size'
    class: wrong-platform
    object: page size
    meaning: The memory allocator was built for 4 KB pages, but the kernel uses larger ones (Raspberry Pi 5, some ARM hosts).
    fix: Use a newer tag or the Alpine or Debian variant with a compatible build, or boot the 4 KB kernel (kernel=kernel8.img).
    source: jemalloc/jemalloc src/pages.c @295e4894
  - match: 'LOADING Valkey is loading the dataset in memory'
    class: not-ready-yet
    meaning: The server is up but is still loading its data; clients are told to wait.
    fix: 'Let clients retry or use depends_on with condition: service_healthy and valkey-cli ping as the check.'
    source: valkey-io/valkey src/server.c @55bbbe09
  - match: 'environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: ALLOW_EMPTY_PASSWORD
    meaning: The Bitnami image requires a password before it starts.
    fix: Set VALKEY_PASSWORD.
    source: bitnami/containers
  - match: 'Wrong signature trying to load DB from file'
    class: data-damaged
    object: dump.rdb
    meaning: 'The saved data file is not a Valkey file: it is damaged or was replaced by something else. If the port was open to the internet without a password, treat the machine as attacked.'
    replaces-data: true
    source: valkey-io/valkey src/rdb.c
    examples:
      no-match:
        - 'Wrong signature trying to load DB from file: Permission denied'
  - match: 'Short read or OOM loading DB. Unrecoverable error, aborting now'
    class: data-damaged
    object: dump.rdb
    meaning: The saved data file is truncated, usually because of a full disk or an incomplete copy.
    replaces-data: true
    source: valkey-io/valkey src/rdb.c
    examples:
      no-match:
        - 'Short read or OOM loading DB. Unrecoverable error, aborting now: No space left on device'
  - match: 'Unexpected end of file reading the append only file'
    class: data-damaged
    object: appendonlydir
    meaning: The last write to the append-only file was truncated.
    fix: >-
      Stop the server and copy the volume, then repair the file with valkey-check-aof --fix. It cuts off the end of the
      file, so compare the size before and after: more than the last commands can be lost.
    replaces-data: true
    source: valkey-io/valkey src/aof.c
    examples:
      match:
        - |
          valkey-1  | Unexpected end of file reading the append only file
          valkey-1 exited with code 1
      no-match:
        - 'Unexpected end of file reading the append only file: Permission denied'
  - match: "Can't open the log file"
    class: path-not-permitted
    object: logfile
    meaning: The file set by the logfile option is not writable.
    fix: Remove the logfile option so that the log goes to docker logs, or make the server's user the owner of the folder.
    source: valkey-io/valkey src/config.c
    examples:
      match:
        - |
          valkey-1  | Can't open the log file: Permission denied
          valkey-1 exited with code 1
  - match: "READONLY You can't write against a read only replica"
    class: setting-invalid
    object: replicaof
    meaning: A client is writing to a replica instead of the primary.
    fix: Connect the client to the primary; `docker compose -f {compose-file} exec {service} valkey-cli info replication` names it.
    source: valkey-io/valkey src/server.c
    examples:
      match:
        - |
          valkey-1  | READONLY You can't write against a read only replica
  - match: 'CLUSTERDOWN The cluster is down'
    class: cluster-membership
    object: cluster
    meaning: Some of the cluster's hash slots are not served by any node.
    fix: Start the missing members; `docker compose -f {compose-file} exec {service} valkey-cli cluster nodes` lists them.
    source: valkey-io/valkey src/cluster.c
  - match: 'Error condition on socket for SYNC'
    class: connection-refused
    object: replicaof
    meaning: The replica cannot reach the primary.
    fix: Check that the primary is running and that the host and port in replicaof are correct.
    source: valkey-io/valkey src/replication.c
    examples:
      match:
        - |
          valkey-1  | Error condition on socket for SYNC: Connection refused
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
