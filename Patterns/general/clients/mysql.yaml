# MySQL and MariaDB errors that their clients report.
rules:
  - match:
      - 'Can''t connect to local server through socket ''{path}'' ({})'
      - 'Can''t connect to local MySQL server through socket ''{path}'''
      - 'SQLSTATE[HY000] [2002] No such file or directory'
      - '(HY000/2002): No such file or directory'
      - 'mysqli_sql_exception: No such file or directory'
    class: connection-refused
    title: The client looks for MySQL on a local socket
    meaning: >-
      With the host localhost or no host, the client uses a Unix socket, which exists only in the container of a running
      server.
    fix: >-
      Set the database host to the name of the database service. If the client runs in the database's own container,
      make it wait until the server has started.
    examples:
      match:
        - 'PDOException: SQLSTATE[HY000] [2002] No such file or directory'

  - match:
      - 'Client does not support authentication protocol requested by server; consider upgrading MySQL client'
      - 'authentication method unknown to the client'
      - 'Authentication plugin ''caching_sha2_password'' cannot be loaded'
      - 'Authentication plugin ''caching_sha2_password'' is not supported'
      - 'Unable to load authentication plugin ''caching_sha2_password'''
      - 'Plugin caching_sha2_password could not be loaded'
    class: protocol-mismatch
    title: The MySQL driver is too old for the server's login method
    meaning: MySQL 8 and later use caching_sha2_password by default.
    fix: >-
      Upgrade the client's driver: mysql2 for Node.js, PHP 7.4 or later, Connector/J 8, or a current
      mysql-connector-python. On Alpine, install mariadb-connector-c.
    examples:
      match:
        - 'Error: ER_NOT_SUPPORTED_AUTH_MODE: Client does not support authentication protocol requested by server; consider upgrading MySQL client'

  - match: 'Public Key Retrieval is not allowed'
    class: wrong-credentials
    title: The MySQL driver cannot send the password securely
    meaning: >-
      Without TLS, the driver needs the server's public key to encrypt the password. The password itself may be right.
    fix: >-
      Use sslMode=REQUIRED in the JDBC URL, in place of any useSSL option. Do not set allowPublicKeyRetrieval=true,
      which leaves the connection unencrypted.
    examples:
      match:
        - 'java.sql.SQLNonTransientConnectionException: Public Key Retrieval is not allowed'

  - match: 'package is required for sha256_password or caching_sha2_password'
    class: module-missing
    title: PyMySQL needs the cryptography package
    meaning: It uses that package to encrypt the password for MySQL 8.
    fix: Add cryptography to the requirements, and rebuild the image.
    examples:
      match:
        - 'RuntimeError: ''cryptography'' package is required for sha256_password or caching_sha2_password auth methods'

  - match: 'Error loading MySQLdb module'
    class: module-missing
    title: Python cannot load the MySQL driver
    meaning: The package mysqlclient, or its client library, is not in the image.
    fix: Add mysqlclient to the requirements, keep libmariadb3 in the final image, and rebuild it.
    examples:
      match:
        - 'django.core.exceptions.ImproperlyConfigured: Error loading MySQLdb module.'

  - match:
      - 'Host ''{client-host}'' is not allowed to connect to this MySQL server'
      - 'is not allowed to connect to this MariaDB server'
    class: wrong-credentials
    title: MySQL has no account for the client's address
    meaning: Accounts are tied to hosts, and an account for localhost does not apply to other containers.
    fix: >-
      Create an account for the client's network with CREATE USER, and GRANT it access to its database. MYSQL_USER and
      MYSQL_ROOT_HOST apply only at the first start.
    examples:
      match:
        - 'ERROR 1130 (HY000): Host ''172.18.0.3'' is not allowed to connect to this MySQL server'

  - match: 'Host ''{host}'' is blocked because of many connection errors; unblock with ''mysqladmin flush-hosts'''
    class: refused-by-policy
    title: MySQL has blocked the client's address
    meaning: Too many connections from it ended before the login, as those of a plain port check do.
    fix: Run `mysqladmin flush-hosts` on the server, and replace port checks with `mysqladmin ping`.
    examples:
      match:
        - 'ERROR 1129 (HY000): Host ''172.18.0.3'' is blocked because of many connection errors; unblock with ''mysqladmin flush-hosts'''

  - match: 'Connections using insecure transport are prohibited'
    class: protocol-mismatch
    title: MySQL accepts only encrypted connections
    meaning: The server has require_secure_transport enabled.
    fix: Enable TLS in the client, and give it the server's CA certificate.
    examples:
      match:
        - 'ERROR 3159 (HY000): Connections using insecure transport are prohibited while --require_secure_transport=ON.'

  - match: 'Unknown collation: ''{name}'''
    class: data-version
    title: The server does not know the collation {name}
    meaning: >-
      The SQL comes from another server. Collations with 0900 belong to MySQL 8, and those with uca1400 to MariaDB.
    fix: >-
      Use the product and version that wrote the dump, or replace the collation with utf8mb4_unicode_ci in a copy of it.
    examples:
      match:
        - 'ERROR 1273 (HY000) at line 25: Unknown collation: ''utf8mb4_0900_ai_ci'''

  - match: 'Specified key was too long'
    class: database-not-prepared
    title: An index exceeds MySQL's key length
    meaning: >-
      With utf8mb4, each character counts as four bytes. Old row formats allow 767 bytes, and DYNAMIC allows 3072.
    fix: 'Use InnoDB with ROW_FORMAT=DYNAMIC, or index fewer characters in the migration: 191 fit into 767 bytes.'
    examples:
      match:
        - 'ERROR 1071 (42000): Specified key was too long; max key length is 767 bytes'

  - match: 'No database selected'
    class: database-not-prepared
    title: The client has not chosen a database
    meaning: The database name is missing from the connection or the script.
    fix: >-
      Add the name to the client's settings, or start the script with a USE statement. Init scripts run in the database
      that MYSQL_DATABASE names.
    examples:
      match:
        - 'ERROR 1046 (3D000) at line 22: No database selected'

  - match: 'Failed to open the referenced table'
    class: database-not-prepared
    title: A foreign key refers to a table that does not exist yet
    meaning: The tables are created in the wrong order, or the name differs in case.
    fix: Create the referenced table first. Init scripts and migrations run in the order of their file names.
    examples:
      match:
        - 'ERROR 1824 (HY000) at line 9: Failed to open the referenced table ''users'''

  - match: 'incompatible with sql_mode=only_full_group_by'
    class: program-bug
    title: A query selects a column that it does not group by
    meaning: MySQL 5.7 and later reject such queries because their result is ambiguous.
    fix: Add the column to GROUP BY, or wrap it in an aggregate function or ANY_VALUE().
    examples:
      match:
        - 'ERROR 1055 (42000): Expression #1 of SELECT list is not in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by'

  - match: 'Lock wait timeout exceeded'
    class: data-locked
    title: A transaction waited too long for a lock
    meaning: Another open transaction holds the rows or the table.
    check: >-
      Run `SELECT * FROM information_schema.innodb_trx` to find the oldest transaction, and make its client commit
      sooner.
    examples:
      match:
        - 'ERROR 1205 (HY000): Lock wait timeout exceeded; try restarting transaction'

  - match:
      - 'Connection lost: The server closed the connection.'
      - '2006, ''MySQL server has gone away'
      - '2006 MySQL server has gone away'
    class: peer-unreachable
    title: MySQL closed the connection
    meaning: >-
      The server restarted, the connection was idle beyond wait_timeout, or a statement exceeded max_allowed_packet.
    check: >-
      Look for a restart in the server's log. If the error follows idle time, use a pool that tests its connections. If
      it follows a large statement, increase max_allowed_packet.
    examples:
      match:
        - 'Error: Connection lost: The server closed the connection.'

  - match: 'Table ''{name}'' is marked as crashed and should be repaired'
    class: data-damaged
    title: A MySQL table is marked as crashed
    meaning: A MyISAM or Aria table was not closed cleanly.
    fix: >-
      Stop the server and copy its data folder. Then start it, and run CHECK TABLE and REPAIR TABLE on that table. The
      repair drops the rows that it cannot read, so compare the row count with your latest backup.
    replaces-data: true
    examples:
      match:
        - 'ERROR 145 (HY000): Table ''./shop/orders'' is marked as crashed and should be repaired'
      no-match:
        - 'Table ''main'' is marked as crashed and should be repaired: Permission denied'

  - match: 'Unknown database ''{database}'''
    class: database-not-prepared
    title: MySQL has no database {database}
    meaning: MYSQL_DATABASE and MARIADB_DATABASE create a database only at the first start, when the volume is empty.
    fix: >-
      Compare the name with SHOW DATABASES, since existing data may be under an earlier name. For a new database, run
      CREATE DATABASE and GRANT the user access.
    examples:
      match:
        - 'pymysql.err.OperationalError: (1049, "Unknown database ''shop''")'

  - match:
      - '1067 Invalid default value for ''{name}'''
      - '(42000){}: Invalid default value for ''{name}'''
    class: database-not-prepared
    title: MySQL rejects the default value of the column {name}
    meaning: In strict mode, MySQL does not accept a zero date or a default that does not fit the type.
    fix: In the migration or dump, give {name} a valid default. For a timestamp, use NULL or CURRENT_TIMESTAMP.
    source: https://github.com/invoiceninja/dockerfiles/issues/3
    examples:
      match:
        - 'PDOException: SQLSTATE[42000]: Syntax error or access violation: 1067 Invalid default value for ''created_at'''

  - match: 'SQLSTATE[HY000] [2002] Connection refused'
    usual-fix: true
    class: connection-refused
    title: MySQL does not accept connections at this address
    meaning: >-
      The database is still starting, or the host or port is wrong. Inside a container, 127.0.0.1 is the container
      itself.
    fix: >-
      Set the database host (DB_HOST in Laravel) to the name of the database service, and use its container port. Wait
      for it with a health check and condition: service_healthy.
    source: https://github.com/jesusantguerrero/sunday/issues/54
    examples:
      match:
        - |
          app-1  | PDOException: SQLSTATE[HY000] [2002] Connection refused
          app-1 exited with code 1

  - match: '2003 (HY000): Can''t connect to MySQL server on'
    class: connection-refused
    title: The client cannot connect to MySQL
    meaning: The database is still starting, or the host or port is wrong.
    fix: >-
      Check that MySQL is ready. From another container, use its service name and container port. From the host, publish
      that port.
    source: https://github.com/docker-library/mysql/issues/62
    examples:
      match:
        - 'ERROR 2003 (HY000): Can''t connect to MySQL server on ''192.0.2.5'' (61)'

  - match: '2026 (HY000): SSL connection error'
    class: tls
    title: The TLS handshake with MySQL failed
    meaning: Usually the client and the database have no TLS version in common, or a certificate is not accepted.
    check: >-
      Compare `mysql --version` with the database's version, and upgrade the older one. If they match, pass the
      database's CA certificate with --ssl-ca.
    source: https://github.com/docker-library/mysql/issues/712
    examples:
      match:
        - 'ERROR 2026 (HY000): SSL connection error: unknown error number'

  - match:
      - 'SQLSTATE[HY000] [1045] Access denied for user ''{user}'''
      - 'real_connect(): (HY000/1045): Access denied for user ''{user}'''
      - 'ER_ACCESS_DENIED_ERROR: Access denied for user ''{user}'''
    class: wrong-credentials
    title: The database refuses the login of {user}
    meaning: MySQL and MariaDB read their user and password variables only at the first start.
    fix: >-
      Give the client the user and password that the database has stored. To use a new password, log in with the old
      one and run ALTER USER.
    examples:
      match:
        - 'PDOException: SQLSTATE[HY000] [1045] Access denied for user ''till''@''172.18.0.3'' (using password: YES)'

  - match: 'Base table or view not found: 1146 Table ''{table}'' doesn''t exist'
    class: database-not-prepared
    title: The table {table} does not exist
    fix: Check the name of the database in the client's settings, then run the application's migrations.
    examples:
      match:
        - 'PDOException: SQLSTATE[42S02]: Base table or view not found: 1146 Table ''till.sessions'' doesn''t exist'

  - match: 'php_network_getaddresses: getaddrinfo for {host} failed'
    class: name-not-resolved
    title: The host name {host} does not resolve
    fix: >-
      Use the name of the database service as the host. Check that this service runs and shares a network with the
      client.
    examples:
      match:
        - 'PDOException: SQLSTATE[HY000] [2002] php_network_getaddresses: getaddrinfo for store failed: Name or service not known'
