# PostgreSQL errors that its clients report.
rules:
  - match:
      - 'could not connect to server: No such file or directory'
      - 'connection to server on socket "{path}" failed: No such file or directory'
    class: connection-refused
    title: The client looks for PostgreSQL on a local socket
    meaning: Without a host name, the client uses a Unix socket, which exists only in the container of a running server.
    fix: >-
      Set the database host (PGHOST, -h, or the host in the URL) to the name of the PostgreSQL service. If the client
      runs in the PostgreSQL container itself, make it wait until the server has started.
    examples:
      match:
        - 'psycopg2.OperationalError: connection to server on socket "/var/run/postgresql/.s.PGSQL.5432" failed: No such file or directory'

  - match: 'Peer authentication failed for user "{user}"'
    class: wrong-credentials
    title: PostgreSQL expects the system user {user}
    meaning: On a Unix socket, peer authentication compares the system user with the role and ignores passwords.
    fix: Connect over TCP with -h and a password, or run the client as the system user {user}.
    examples:
      match:
        - 'psql: error: FATAL:  Peer authentication failed for user "shop"'

  - match: 'permission denied for schema {name}'
    class: wrong-credentials
    title: The role may not use the schema {name}
    meaning: The login worked. Since PostgreSQL 15, ordinary roles cannot create tables even in the schema public.
    fix: >-
      As the owner of that database, run `GRANT USAGE ON SCHEMA {name} TO the_role`. Grant CREATE too if the role runs
      migrations.
    examples:
      match:
        - 'psycopg2.errors.InsufficientPrivilege: permission denied for schema public'

  - match:
      - 'permission denied for table {name}'
      - 'permission denied for relation {name}'
      - 'permission denied for sequence {name}'
      - 'permission denied for database {name}'
      - 'must be owner of'
      - 'permission denied to create'
      - 'command denied to user'
    class: wrong-credentials
    title: The database user lacks a privilege
    meaning: The login worked, but the user may not run this statement.
    fix: >-
      Run the statement as the object's owner or an administrator, or GRANT the user the one privilege that it needs.
    examples:
      match:
        - 'psycopg2.errors.InsufficientPrivilege: permission denied for table orders'

  - match:
      - 'The authentication type {n} is not supported.'
      - 'SCRAM authentication requires libpq version'
      - 'authentication method 10 not supported'
    class: protocol-mismatch
    title: The PostgreSQL driver is too old for SCRAM passwords
    meaning: PostgreSQL 14 and later use SCRAM-SHA-256 by default.
    fix: Upgrade the client's driver or base image. It needs libpq 10 or later, or JDBC driver 42.2 or later.
    examples:
      match:
        - 'psycopg2.OperationalError: SCRAM authentication requires libpq version 10 or above'

  - match:
      - 'aborting because of server version mismatch'
      - 'unsupported version ({}) in file header'
    class: protocol-mismatch
    title: The PostgreSQL tools are older than the server or dump
    meaning: pg_dump and pg_restore cannot read what a newer major version wrote.
    fix: >-
      Install the postgresql-client package of the newer major version, or run the tool in a postgres container of that
      version.
    examples:
      match:
        - 'pg_dump: error: aborting because of server version mismatch'

  - match: 'unsupported startup parameter'
    class: protocol-mismatch
    title: PgBouncer rejects a connection parameter
    meaning: The client sends a setting that the pooler cannot track.
    fix: >-
      Set it on the role with ALTER ROLE and remove it from the client. If it is not needed, add it to
      ignore_startup_parameters.
    examples:
      match:
        - 'org.postgresql.util.PSQLException: FATAL: unsupported startup parameter: extra_float_digits'

  - match:
      - 'prepared statement "{}" already exists'
      - 'prepared statement "{}" does not exist'
    class: protocol-mismatch
    title: Prepared statements conflict on a pooled connection
    meaning: A pooler in transaction mode shares server connections between clients.
    fix: >-
      Set max_prepared_statements in PgBouncer 1.21 or later, use session mode, or connect to PostgreSQL directly.
    examples:
      match:
        - 'asyncpg.exceptions.DuplicatePreparedStatementError: prepared statement "s0" already exists'

  - match: 'The database was created using collation version {a}, but the operating system provides version {b}.'
    class: data-version
    title: The database was created with another collation version
    meaning: The image has a different C library, which may sort text differently than the existing indexes.
    fix: >-
      Go back to the previous image variant. Or back up, run REINDEX DATABASE in each database, and then ALTER DATABASE
      with REFRESH COLLATION VERSION.
    examples:
      match:
        - |
          ERROR:  template database "template1" has a collation version mismatch
          DETAIL:  The database was created using collation version 2.36, but the operating system provides version 2.41.

  - match: 'could not open extension control file "{path}": No such file or directory'
    class: module-missing
    title: The PostgreSQL image does not include an extension
    meaning: Extensions such as vector and postgis must be installed on the server.
    fix: >-
      Use a server image that includes it, such as pgvector/pgvector or postgis/postgis, with the same major version and
      distribution.
    examples:
      match:
        - 'ERROR:  could not open extension control file "/usr/share/postgresql/14/extension/vector.control": No such file or directory'

  - match:
      - 'function uuid_generate_v4() does not exist'
      - 'type "vector" does not exist'
      - 'type "geometry" does not exist'
      - 'vector type not found in the database'
    class: database-not-prepared
    title: A PostgreSQL extension is not enabled in this database
    meaning: An extension must be created in each database that uses it.
    fix: >-
      Run CREATE EXTENSION in the application's database: "uuid-ossp" for UUID functions, vector for vectors, or postgis
      for geometry.
    examples:
      match:
        - 'psycopg2.errors.UndefinedFunction: function uuid_generate_v4() does not exist'

  - match: 'no schema has been selected to create in'
    class: database-not-prepared
    title: The role has no schema to create tables in
    meaning: No schema on its search_path exists and is usable by the role.
    fix: Create the schema or correct search_path, and grant the role USAGE and CREATE on it.
    examples:
      match:
        - 'psycopg2.errors.InvalidSchemaName: no schema has been selected to create in'

  - match:
      - 'Error loading psycopg2 or psycopg module'
      - 'no pq wrapper available'
    class: module-missing
    title: Python cannot load a PostgreSQL driver
    meaning: The driver, or the libpq library that it needs, is not in the image.
    fix: Add "psycopg[binary]" or psycopg2-binary to the requirements, and rebuild the image.
    examples:
      match:
        - 'django.core.exceptions.ImproperlyConfigured: Error loading psycopg2 or psycopg module'

  - match:
      - 'UniqueViolation{}duplicate key value violates unique constraint "{}_pkey"'
      - 'IntegrityError: duplicate key value violates unique constraint "{}_pkey"'
      - 'QueryFailedError: duplicate key value violates unique constraint "{}_pkey"'
      - 'Exception: {}duplicate key value violates unique constraint "{}_pkey"'
      - 'pq: duplicate key value violates unique constraint "{}_pkey"'
      - 'DatabaseError{}duplicate key value violates unique constraint {}_pkey'
    class: database-not-prepared
    title: A new row has a primary key that already exists
    meaning: Either the application inserts the same id twice, or the table's sequence is behind after an import.
    check: >-
      Compare the table's highest id with last_value in pg_sequences. If the sequence is lower, advance it with
      setval(). Otherwise find out why the row is inserted twice.
    examples:
      match:
        - 'psycopg2.errors.UniqueViolation: duplicate key value violates unique constraint "orders_pkey"'
        - 'DatabaseError: duplicate key value violates unique constraint "orders_pkey"'
      no-match:
        - '2026-01-05 10:00:00.000 UTC [41] ERROR:  duplicate key value violates unique constraint "orders_pkey"'

  - match: 'UniqueViolation{}duplicate key value violates unique constraint "{name}"'
    unless: '_pkey"'
    class: program-bug
    title: A new row violates the unique constraint {name}
    check: >-
      Look for the row that already has this value; the error's DETAIL names it. Then correct the new data, or let
      the application update that row.
    examples:
      match:
        - 'psycopg2.errors.UniqueViolation: duplicate key value violates unique constraint "orders_number_key"'
      no-match:
        - 'psycopg2.errors.UniqueViolation: duplicate key value violates unique constraint "orders_pkey"'

  - match: 'FATAL: {}role "{user}" does not exist'
    class: database-not-prepared
    title: PostgreSQL has no role {user}
    meaning: >-
      The image creates only the role in POSTGRES_USER, at its first start. A client without a user name uses that of
      its system account.
    fix: >-
      Give the client or the health check (pg_isready -U) the name that POSTGRES_USER had at the first start. If the
      client needs its own role, add it with CREATE ROLE.
    examples:
      match:
        - |
          app-1  | psql: error: FATAL:  role "root" does not exist
          app-1 exited with code 1

  - match: 'no pg_hba.conf entry for host "{ip}", user "{user}", database "{db}", {}'
    class: refused-by-policy
    title: PostgreSQL's access rules do not allow this client
    meaning: No line of pg_hba.conf matches the address, user, database and encryption of the connection.
    fix: >-
      If the client is yours, add a line for its network to pg_hba.conf with the method scram-sha-256, and reload
      PostgreSQL. If the error says "no encryption", try sslmode=require first.
    examples:
      match:
        - |
          app-1  | error: no pg_hba.conf entry for host "172.18.0.3", user "shop", database "shop", SSL encryption
          app-1 exited with code 1
