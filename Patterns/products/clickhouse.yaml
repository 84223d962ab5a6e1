product: clickhouse
images: [clickhouse, clickhouse/clickhouse-server, yandex/clickhouse-server, altinity/clickhouse-server, bitnami/clickhouse]
image-names: [clickhouse-server, clickhouse]
repository: https://github.com/ClickHouse/ClickHouse
data:
  - {path: /var/lib/clickhouse, uid: 101, store: true, volume: true}
  - {path: /var/log/clickhouse-server, uid: 101, note: the real log}
rules:
  - match: 'Ready for connections.'
    role: ready
  - match: 'Instruction check fail. The CPU does not support'
    class: wrong-platform
    object: SSE4.2
    meaning: The processor or the virtual CPU lacks an instruction set that ClickHouse needs.
    fix: Set the CPU type of the virtual machine to host, or use the compatible build.
    source: seen in public reports
  - match: "neither CLICKHOUSE_USER nor CLICKHOUSE_PASSWORD is set, disabling network access for user 'default'"
    class: refused-by-policy
    object: CLICKHOUSE_PASSWORD
    meaning: In recent images (seen in 25.8) the default user may only log in from inside the container when no password was given; other containers then fail.
    fix: Set CLICKHOUSE_PASSWORD (and CLICKHOUSE_USER), and use the same credentials in the clients.
    source: ClickHouse/docker-library server/25.8.29.51/entrypoint.sh @b3475167
    examples:
      match:
        - |
          clickhouse-1  | neither CLICKHOUSE_USER nor CLICKHOUSE_PASSWORD is set, disabling network access for user 'default'
  - match: "Couldn't create necessary directory: {path}"
    class: path-not-permitted
    object: '{path}'
    meaning: A folder named in the configuration cannot be created.
    fix: 'Let the user of the container write {path}. If it is in the data folder, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 101:101 /var/lib/clickhouse`'
    source: ClickHouse/docker-library server/25.8.29.51/entrypoint.sh @b3475167
  - match: 'ClickHouse init process timeout.'
    class: start-command-broken
    object: /docker-entrypoint-initdb.d
    meaning: The temporary server used for first-time initialization did not respond; its log gives the reason.
    fix: Look into /var/log/clickhouse-server; raise CLICKHOUSE_INIT_TIMEOUT on slow disks.
    source: ClickHouse/docker-library server/25.8.29.51/entrypoint.sh @b3475167
  - match: 'path configuration parameter is empty'
    class: setting-invalid
    meaning: The configuration has no data path.
    fix: Mount your own settings into config.d instead of replacing config.xml.
    source: ClickHouse/ClickHouse programs/server/Server.cpp @0003892b
  - match: 'Access to file denied: {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder is owned by another user.
    fix: 'Let the user of the container write {path}. If it is in the data folder, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 101:101 /var/lib/clickhouse`'
    source: ClickHouse/ClickHouse#1464
  - match: 'Cannot change directory to {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: "The core dump folder is not accessible because of the data folder's permissions."
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 101:101 /var/lib/clickhouse`'
    source: ClickHouse/ClickHouse#8856; ClickHouse/docker-library server/25.8.29.51/Dockerfile.ubuntu @b3475167
  - match: 'Cannot lock file {path}/status. Another server instance in same directory is already running.'
    class: data-locked
    object: '{path}/status'
    meaning: Two servers use the same data.
    fix: Use one container per volume.
    source: ClickHouse/ClickHouse StatusFile.cpp
  - match: 'Code: 516. DB::Exception: {user}: Authentication failed: password is incorrect, or there is no user with such name.'
    class: wrong-credentials
    object: '{user}'
    meaning: The password is wrong; the variables are written into users.d at every start.
    fix: Make the client's password match CLICKHOUSE_PASSWORD; the default user exists only if CLICKHOUSE_USER is not set to another name.
    source: ClickHouse/ClickHouse
    examples:
      match:
        - |
          clickhouse-1  | Code: 516. DB::Exception: default: Authentication failed: password is incorrect, or there is no user with such name.
  - match: 'Memory limit (total) exceeded'
    class: out-of-memory
    object: max_server_memory_usage
    meaning: A query or a merge wants more memory than the server may use.
    fix: Raise the container's limit or lower max_memory_usage.
    source: seen in public reports
  - match: 'ClickHouse Database directory appears to contain a database; Skipping initialization'
    role: noise
    meaning: Normal second start; init scripts are not run again.
  - match: "create new user '{}' instead 'default'"
    role: noise
    meaning: As configured in the environment variables.
  - match: 'get_mempolicy: Operation not permitted'
    role: noise
    meaning: The container is not allowed to query the memory policy; the server still runs.
