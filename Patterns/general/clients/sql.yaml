# Connection pools, migrations, SQLite, SQL Server and Oracle.
rules:
  - match:
      - 'QueuePool limit of size {} overflow {} reached, connection timed out, timeout {}'
      - 'could not obtain a connection from the pool within {} seconds'
      - 'The connection pool has been exhausted, either raise ''Max Pool Size'' (currently {}) or ''Timeout'' (currently {} seconds) in your connection string.'
      - 'Timed out fetching a new connection from the connection pool'
    class: limit-reached
    title: The application's connection pool is exhausted
    meaning: >-
      All connections of the client's own pool are in use. Slow queries, or connections that are never returned, are the
      usual cause.
    fix: >-
      Close each session or connection after use, and look for slow queries. If the load needs more, increase the pool
      size within the server's connection limit.
    examples:
      match:
        - 'sqlalchemy.exc.TimeoutError: QueuePool limit of size 5 overflow 10 reached, connection timed out, timeout 30.00'

  - match:
      - '{pool} - Connection is not available, request timed out after {}ms'
      - 'Knex: Timeout acquiring a connection'
      - 'timeout exceeded when trying to connect'
      - 'connection not available and request was dropped from queue after {}ms'
    class: peer-unreachable
    title: The connection pool had no connection in time
    meaning: Either the database is unreachable, or all connections of the pool are in use.
    check: >-
      If no query has ever worked, check the database's host and port. If it fails only under load, look for slow
      queries and unclosed transactions before you increase the pool size.
    examples:
      match:
        - 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms.'

  - match:
      - 'column {name} does not exist'
      - 'column "{name}" of relation "{}" does not exist'
      - 'Unknown column ''{name}'' in ''{}'''
      - 'no such column: {name}'
      - 'has no column named {name}'
    class: database-not-prepared
    title: The database lacks a column that the code uses
    meaning: A migration is pending or was never written, or the query misspells the name.
    fix: >-
      Back up the database and run the application's migrations. If none is pending, correct the name in the query, or
      add a migration for the column.
    examples:
      match:
        - 'psycopg2.errors.UndefinedColumn: column orders.note does not exist'

  - match:
      - 'The migration directory is corrupt, the following files are missing'
      - 'was previously applied but is missing in the resolved migrations'
      - 'no migration found for version {version}'
      - 'Detected applied migration not resolved locally'
      - 'previously executed migration {name} is missing'
    class: data-version
    title: The database has a migration that this image does not know
    meaning: A newer version or another branch migrated the database, or the migration files were not copied.
    fix: Run the version that has this migration, or restore its file and rebuild the image.
    examples:
      match:
        - 'error: migration 20260105 was previously applied but is missing in the resolved migrations'

  - match:
      - 'was previously applied but has been modified'
      - 'Migration checksum mismatch for migration {id}'
    class: database-not-prepared
    title: A migration was edited after it had been applied
    meaning: Its checksum no longer matches the one that the database recorded.
    fix: Restore the original migration file, and put the change into a new migration.
    examples:
      match:
        - 'ERROR: Migration checksum mismatch for migration version 2'

  - match: 'Dirty database version {}. Fix and force version.'
    class: database-not-prepared
    title: An earlier migration stopped halfway
    meaning: golang-migrate does not continue until you confirm the state of the database.
    fix: >-
      Back up the database, and undo what the failed migration changed. Then run `migrate force` with the previous
      version, correct the migration and run it again.
    examples:
      match:
        - 'error: Dirty database version 3. Fix and force version.'

  - match: 'Found non-empty schema(s) {names} but no schema history table. Use baseline() or set baselineOnMigrate to true to initialize the schema history table.'
    class: database-not-prepared
    title: The database has tables that Flyway did not create
    meaning: Flyway has no history for them, so it cannot tell which migrations to run.
    fix: >-
      Check that this is the right database. Then run `flyway baseline` with the version that the tables already match.
    examples:
      match:
        - 'ERROR: Found non-empty schema(s) "public" but no schema history table. Use baseline() or set baselineOnMigrate to true to initialize the schema history table.'

  - match: 'could not create unique index'
    class: database-not-prepared
    title: Duplicate rows prevent a unique index
    meaning: The existing data does not meet the new constraint.
    fix: >-
      Back up the database. Find the duplicates with GROUP BY and HAVING count(*) > 1, correct them, and run the
      migration again.
    examples:
      match:
        - 'psycopg2.errors.UniqueViolation: could not create unique index "users_email_key"'

  - match: 'Timed out trying to acquire a postgres advisory lock'
    class: data-locked
    title: Another session holds the migration lock
    meaning: A second container is migrating, or a pooler kept the connection of an earlier run.
    fix: >-
      Run migrations from one container only, over a direct connection. The view pg_locks shows which session holds the
      advisory lock.
    examples:
      match:
        - 'Error: Timed out trying to acquire a postgres advisory lock (SELECT pg_advisory_lock(72707369)).'

  - match: 'or later is required (found'
    class: protocol-mismatch
    title: A server or library is too old for the application
    meaning: The application checks the version at start-up.
    fix: >-
      Pin the previous application version, or upgrade the component in the message. Back up a database first, since a
      major upgrade may need a dump and restore.
    examples:
      match:
        - 'django.db.utils.NotSupportedError: PostgreSQL 14 or later is required (found 12.22).'

  - match:
      - 'unable to open database file'
      - 'unable to open database file: out of memory'
      - 'SQLITE_CANTOPEN'
    class: path-not-permitted
    title: SQLite cannot open its database file
    meaning: The folder does not exist, the container's user may not write to it, or the path is itself a folder.
    fix: >-
      Mount the folder that holds the database, use an absolute path to the file, and make the container's user the
      owner of that folder.
    examples:
      match:
        - |
          Traceback (most recent call last):
            File "/app/store.py", line 9, in <module>
          sqlite3.OperationalError: unable to open database file

  - match:
      - 'attempt to write a readonly database'
      - 'SQLITE_READONLY'
    class: path-not-permitted
    title: SQLite may not write to its database
    meaning: SQLite needs write access to the file and to its folder, where it creates a journal.
    fix: >-
      Make the container's user the owner of the file and its folder (chown), and check that the mount is not read-only.
    examples:
      match:
        - 'sqlite3.OperationalError: attempt to write a readonly database'

  - match:
      - 'SQLITE_BUSY'
      - 'OperationalError: database is locked'
    class: data-locked
    title: Another connection has locked the SQLite database
    meaning: SQLite allows one writer at a time, and its locks are unreliable on network shares.
    fix: >-
      Keep the file on a local volume that one container uses; to move it, stop the container and copy its whole folder.
      Set a busy timeout and WAL mode, and keep transactions short.
    examples:
      match:
        - 'sqlite3.OperationalError: database is locked'

  - match: 'file is not a database'
    class: data-version
    title: The file is not a readable SQLite database
    meaning: It is a different kind of file, is encrypted, or has a damaged header.
    fix: >-
      Check the path and any encryption key. Only if both are right, stop the container, copy the file with its -wal and
      -journal files, and move them all away. Then restore a backup of that file; changes since the backup are lost.
    replaces-data: true
    examples:
      match:
        - 'sqlite3.DatabaseError: file is not a database'
      no-match:
        - 'file is not a database: No space left on device'

  - match:
      - 'Your system has an unsupported version of sqlite3'
      - 'no such module: {name}'
    class: module-missing
    title: The image's SQLite is too old or lacks a feature
    meaning: The SQLite library comes from the base image, and extensions must be loaded separately.
    fix: >-
      Use a newer base image, such as Debian 12 or later, and load any SQLite extension that the application needs.
    examples:
      match:
        - 'RuntimeError: Your system has an unsupported version of sqlite3. Chroma requires sqlite3 >= 3.35.0.'

  - match:
      - 'A network-related or instance-specific error occurred while establishing a connection to SQL Server.'
      - 'Login timeout expired'
    class: peer-unreachable
    title: The client cannot reach SQL Server
    meaning: >-
      The address is wrong, or the server is still starting. Inside a container, localhost is the container itself.
    fix: >-
      Use the service name and a comma before the port, as in Server=db,1433. Wait for the server with a health check
      and condition: service_healthy.
    examples:
      match:
        - 'pyodbc.OperationalError: (''HYT00'', ''[HYT00] [Microsoft][ODBC Driver 18 for SQL Server]Login timeout expired (0) (SQLDriverConnect)'')'

  - match: 'LocalDB is not supported on this platform'
    class: setting-invalid
    title: LocalDB is not available on Linux
    meaning: The connection string still names the development database of Windows.
    fix: Run SQL Server as a service, and set the connection string to its name, as in Server=db,1433.
    examples:
      match:
        - 'System.PlatformNotSupportedException: LocalDB is not supported on this platform.'

  - match:
      - 'Cannot generate SSPI context'
      - 'Cannot authenticate using Kerberos'
    class: wrong-credentials
    title: The client tries Windows authentication
    meaning: A Linux container has no Windows identity unless Kerberos is configured.
    fix: >-
      Replace Trusted_Connection or Integrated Security in the connection string with the user and password of a SQL
      login.
    examples:
      match:
        - 'Microsoft.Data.SqlClient.SqlException: The target principal name is incorrect. Cannot generate SSPI context.'

  - match: 'Cannot open database "{name}" requested by the login'
    class: database-not-prepared
    title: SQL Server cannot open the database {name}
    meaning: >-
      The database does not exist or is still starting, or the login has no user in it. The image creates no application
      database.
    fix: >-
      Check the name. Create the database with the application's migrations or CREATE DATABASE, and give the login a
      user in it.
    examples:
      match:
        - 'Microsoft.Data.SqlClient.SqlException: Cannot open database "shop" requested by the login. The login failed.'

  - match:
      - 'The certificate chain was issued by an authority that is not trusted'
      - 'SQL Server{}SSL Provider: {}certificate verify failed'
    class: tls
    title: The client does not trust SQL Server's certificate
    meaning: Current drivers verify the certificate by default, and the server generates a self-signed one.
    fix: >-
      Give SQL Server a certificate for its service name (network.tlscert and network.tlskey), and add the CA
      certificate to the client's trust store.
    examples:
      match:
        - 'Microsoft.Data.SqlClient.SqlException: (provider: SSL Provider, error: 0 - The certificate chain was issued by an authority that is not trusted.)'

  - match:
      - 'Can''t open lib ''{}'' : file not found'
      - 'Data source name not found'
    class: module-missing
    title: The ODBC driver is not installed
    meaning: The connection string names a driver that unixODBC does not have.
    fix: >-
      Install the driver in the image (msodbcsql18 for SQL Server), and use the exact name that `odbcinst -q -d` lists.
    examples:
      match:
        - 'pyodbc.Error: (''01000'', "[01000] [unixODBC][Driver Manager]Can''t open lib ''ODBC Driver 17 for SQL Server'' : file not found (0) (SQLDriverConnect)")'

  - match: 'DPI-1047: Cannot locate a 64-bit Oracle Client library'
    class: module-missing
    title: The Oracle client library is not installed
    meaning: The driver's thick mode needs Oracle Instant Client.
    fix: >-
      Use the thin mode of the oracledb driver, or install Instant Client and libaio and add their folder to
      LD_LIBRARY_PATH.
    examples:
      match:
        - 'cx_Oracle.DatabaseError: DPI-1047: Cannot locate a 64-bit Oracle Client library'

  - match: 'listener does not currently know of service requested'
    class: not-ready-yet
    title: Oracle's listener does not know the service name
    meaning: The database is still starting, or the service name is wrong.
    fix: Wait until the database is healthy, and use a name that `lsnrctl status` lists, such as FREEPDB1 or XEPDB1.
    examples:
      match:
        - 'java.sql.SQLException: ORA-12514: TNS:listener does not currently know of service requested in connect descriptor'

  - match:
      - 'SQLITE_CORRUPT'
      - 'DatabaseError: database disk image is malformed'
    class: data-damaged
    title: The SQLite database is damaged
    meaning: Common causes are a network share, a full disk, or a copy made during a write.
    procedure: sqlite-rescue
    replaces-data: true
    examples:
      match:
        - 'sqlite3.DatabaseError: database disk image is malformed'
      no-match:
        - 'SQLITE_CORRUPT: Permission denied'

  - match:
      - '/opt/mssql-tools/bin/sqlcmd: No such file or directory'
      - '/opt/mssql-tools/bin/sqlcmd: not found'
    class: start-command-broken
    title: sqlcmd is not at its old path
    meaning: Current SQL Server images include version 18 of the tools.
    fix: >-
      Use /opt/mssql-tools18/bin/sqlcmd. That version encrypts by default, so it must trust the server's certificate.
    examples:
      match:
        - '/bin/sh: 1: /opt/mssql-tools/bin/sqlcmd: not found'

  - match:
      - 'initdb.d/{}: CREATE: command not found'
      - 'initdb.d/{}: GRANT: command not found'
    class: start-command-broken
    title: An init script runs SQL as shell commands
    meaning: The image runs .sh files in a shell, and passes only .sql files to the database.
    fix: >-
      Rename the script to .sql. Init scripts run only at the first start, so run its statements once by hand in the
      existing database.
    source: https://github.com/l3montree-dev/devguard/issues/56
    examples:
      match:
        - '/docker-entrypoint-initdb.d/init.sh: line 1: CREATE: command not found'

  - match:
      - 'Schema-validation: missing table'
      - 'Schema-validation: missing column'
      - 'Schema-validation: missing sequence'
      - 'Schema-validation: wrong column type encountered'
    class: database-not-prepared
    title: The database schema does not match the application's entities
    meaning: Hibernate compares the two at start-up, and stops at the first difference.
    fix: >-
      Back up the database and run the pending migrations. If there are none, correct the entity's mapping, or add a
      migration for the table or column in the error.
    examples:
      match:
        - 'org.hibernate.tool.schema.spi.SchemaManagementException: Schema-validation: missing column [note] in table [orders]'

  - match:
      - 'Exception{}insert or update on table {} violates foreign key constraint'
      - 'IntegrityError{}insert or update on table {} violates foreign key constraint'
      - 'ForeignKeyViolation{}insert or update on table'
      - 'Cannot add or update a child row: a foreign key constraint fails'
    class: database-not-prepared
    title: A row refers to another row that does not exist
    meaning: The database refuses a value that the table of its foreign key does not have.
    check: >-
      Look up the key in the referenced table. If the row should exist, load the seed data or insert that row first.
      Otherwise correct the id that the application sends.
    examples:
      match:
        - 'IntegrityError: insert or update on table "orders" violates foreign key constraint "orders_user_fkey"'

  - match:
      - 'IntegrityError{}NOT NULL constraint failed: {column}'
      - 'NotNullViolation{}null value in column "{column}"'
      - 'IntegrityError{}null value in column "{column}"'
      - 'Exception{}null value in column "{column}"'
      - 'Exception{}Column ''{column}'' cannot be null'
    class: database-not-prepared
    title: A row has no value for the required column {column}
    meaning: The database refuses the row, because this column does not allow NULL.
    check: >-
      Find out why the application sends no value for {column}. If the value is required, validate the input or give it a
      default. If it is meant to be optional, look for a migration that has not run.
    examples:
      match:
        - 'sqlite3.IntegrityError: NOT NULL constraint failed: orders.customer_id'
        - 'psycopg2.errors.NotNullViolation: null value in column "email" of relation "users" violates not-null constraint'

  - match: 'database disk image is malformed'
    class: data-damaged
    title: The SQLite database is damaged
    replaces-data: true
    procedure: sqlite-rescue
    examples:
      match:
        - 'Error: query failed: database disk image is malformed'
      no-match:
        - 'database disk image is malformed: No space left on device'
