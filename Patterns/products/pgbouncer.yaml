product: pgbouncer
images: [edoburu/pgbouncer, bitnami/pgbouncer, pgbouncer/pgbouncer, brainsam/pgbouncer]
ready:
  - 'process up:'
refuses:
  - says: 'Setup pgbouncer config error! You must set DB_HOST env'
    class: setting-missing
    object: DB_HOST
    means: The image (edoburu) does not know the server behind.
    fix: Set DB_HOST or DATABASE_URL.
    source: edoburu/docker-pgbouncer entrypoint.sh @91a581b7
  - says: 'cannot load config file{cause}'
    class: setting-invalid
    means: pgbouncer.ini is missing or has an error; the line before names it.
    fix: Correct the entry that the line names.
    source: pgbouncer/pgbouncer src/main.c @13a344f2
  - says: 'no such user'
    class: wrong-credentials
    means: The client's user is not in userlist.txt and no auth_query is set.
    fix: Add it there, or set AUTH_QUERY.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - says: 'password authentication failed'
    class: wrong-credentials
    means: The client's password differs from userlist.txt.
    fix: With scram-sha-256 store the same secret as the server or the plain text.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - says: 'server login failed: wrong password type'
    class: protocol-mismatch
    object: auth_type
    means: The stored form of the password does not fit what the server asks for, mostly md5 with a newer PostgreSQL.
    fix: Set AUTH_TYPE=scram-sha-256 and give the password in plain text.
    source: pgbouncer/pgbouncer src/proto.c @13a344f2
  - says: 'no such database: {database}'
    class: database-not-prepared
    object: '{database}'
    means: No entry for that name and no * line.
    fix: Add it in [databases].
    source: pgbouncer/pgbouncer src/admin.c @13a344f2
  - says: 'closing because: connect failed (age={}s)'
    class: connection-refused
    means: The PostgreSQL behind does not answer.
    fix: Check host and port; use the service name.
    source: pgbouncer/pgbouncer src/server.c @13a344f2
  - says: 'DNS lookup failed: {host}: result='
    class: name-not-resolved
    object: '{host}'
    means: The host name of the server is unknown.
    fix: Put both on one network.
    source: pgbouncer/pgbouncer src/dnslookup.c @13a344f2
  - says: 'no more connections allowed (max_client_conn)'
    class: limit-reached
    object: max_client_conn
    means: More clients want a connection than allowed.
    fix: Raise MAX_CLIENT_CONN, or close unused connections in the clients.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - says: 'query_wait_timeout'
    class: limit-reached
    object: query_wait_timeout
    means: A client waited too long for a free connection.
    fix: Raise DEFAULT_POOL_SIZE, or look for long transactions.
    source: pgbouncer/pgbouncer src/janitor.c @13a344f2
  - says: 'unsupported startup parameter: {name}'
    class: setting-invalid
    object: ignore_startup_parameters
    means: The client sends a setting that is not passed on, often extra_float_digits from Java.
    fix: Set IGNORE_STARTUP_PARAMETERS=extra_float_digits.
    source: pgbouncer/pgbouncer src/client.c @13a344f2
  - says: 'PgBouncer should not run as root'
    class: start-command-broken
    object: 'user:'
    means: It refuses to run as root.
    fix: Keep the image's user.
    source: pgbouncer/pgbouncer src/main.c @13a344f2
harmless:
  - says: 'kernel file descriptor limit: {} (hard: {}); max_client_conn: {}, max expected fd use:'
    why: Information; a warning if the limit is lower.
data:
  - {path: /etc/pgbouncer, note: configuration only}
