product: pgbouncer
images: [edoburu/pgbouncer, bitnami/pgbouncer, pgbouncer/pgbouncer, brainsam/pgbouncer]
repository: https://github.com/pgbouncer/pgbouncer
data:
  - {path: /etc/pgbouncer, read: true, note: configuration only}
rules:
  - match: 'process up:'
    role: ready
  - match: 'Setup pgbouncer config error! You must set DB_HOST env'
    class: setting-missing
    object: DB_HOST
    meaning: No database host is set for the image (edoburu).
    fix: Set DB_HOST or DATABASE_URL.
    source: edoburu/docker-pgbouncer entrypoint.sh @91a581b7
  - match: 'cannot load config file{cause}'
    class: setting-invalid
    meaning: pgbouncer.ini is missing or has an error; the line before names it.
    fix: Correct the entry that the line names.
    source: pgbouncer/pgbouncer src/main.c @13a344f2
  - match: 'no such user'
    class: wrong-credentials
    meaning: The client's user is not in userlist.txt and no auth_query is set.
    fix: Add it there, or set AUTH_QUERY.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - match: 'password authentication failed'
    class: wrong-credentials
    meaning: The client's password differs from userlist.txt.
    fix: Correct the client's password, or this user's entry in userlist.txt.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
    examples:
      match:
        - |
          pgbouncer-1  | WARNING C-0x55d0: shop/app@172.18.0.3:41236 pooler error: password authentication failed
  - match: 'server login failed: wrong password type'
    class: protocol-mismatch
    object: auth_type
    meaning: The stored form of the password does not match what the server asks for, usually md5 with a newer PostgreSQL.
    fix: Restrict access to the files that hold the password, and keep them out of version control. Then set AUTH_TYPE=scram-sha-256 and give the password in plain text.
    source: pgbouncer/pgbouncer src/proto.c @13a344f2
    examples:
      match:
        - |
          pgbouncer-1  | server login failed: wrong password type
  - match: 'no such database: {database}'
    class: database-not-prepared
    object: '{database}'
    meaning: PgBouncer has no entry for that database, and no * line.
    fix: Add it in [databases].
    source: pgbouncer/pgbouncer src/admin.c @13a344f2
  - match: 'closing because: connect failed (age={}s)'
    class: connection-refused
    meaning: The PostgreSQL server does not answer.
    fix: Check host and port; use the service name.
    source: pgbouncer/pgbouncer src/server.c @13a344f2
  - match: 'DNS lookup failed: {host}: result='
    class: name-not-resolved
    object: '{host}'
    meaning: The host name of the server is unknown.
    fix: Put both on one network.
    source: pgbouncer/pgbouncer src/dnslookup.c @13a344f2
  - match: 'no more connections allowed (max_client_conn)'
    class: limit-reached
    object: max_client_conn
    meaning: The client connection limit has been reached.
    fix: Raise MAX_CLIENT_CONN, or close unused connections in the clients.
    raises: MAX_CLIENT_CONN
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - match: 'query_wait_timeout'
    class: limit-reached
    object: query_wait_timeout
    meaning: A client waited too long for a free connection.
    fix: Raise DEFAULT_POOL_SIZE, or look for long transactions.
    raises: DEFAULT_POOL_SIZE
    source: pgbouncer/pgbouncer src/janitor.c @13a344f2
  - match: 'unsupported startup parameter: {name}'
    class: setting-invalid
    object: ignore_startup_parameters
    meaning: The client sends a setting that is not passed on, often extra_float_digits from Java.
    fix: Set IGNORE_STARTUP_PARAMETERS=extra_float_digits.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - match: 'PgBouncer should not run as root'
    class: start-command-broken
    object: 'user:'
    meaning: It refuses to run as root.
    fix: Keep the image's user.
    source: pgbouncer/pgbouncer src/main.c @13a344f2
  - match: 'kernel file descriptor limit: {} (hard: {}); max_client_conn: {}, max expected fd use:'
    role: noise
    meaning: Information; a warning if the limit is lower.
