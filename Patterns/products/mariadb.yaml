product: mariadb
images: [mariadb, linuxserver/mariadb, lscr.io/linuxserver/mariadb, bitnami/mariadb, bitnamilegacy/mariadb, mariadb/server, yobasystems/alpine-mariadb]
image-names: [mariadb]
repository: https://github.com/MariaDB/mariadb-docker
data:
  - {path: /var/lib/mysql, uid: mysql, store: true, volume: true, option: [--datadir]}
  - {path: /config, uid: 911, of: linuxserver, store: true}
  - {path: /bitnami/mariadb, uid: 1001, of: bitnami, store: true}
query: {like: mysql}
rules:
  - match: "socket: '{}'  port: 3306"
    role: ready
  - match: 'mariadbd failed while attempting to check config'
    class: setting-invalid
    meaning: 'The server does not accept an option from command: or a mounted .cnf; the lines below name it.'
    fix: >-
      Correct the option that the next log lines name, in command: or the mounted .cnf file. MariaDB does not know many
      options of MySQL 8.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
    examples:
      match:
        - |
          mariadb-1  | mariadbd failed while attempting to check config
          mariadb-1 exited with code 1
  - class: path-not-permitted
    match:
      - 'The error means mariadbd does not have the access rights to the directory'
      - 'The error means mysqld does not have the access rights to the directory'
    object: /var/lib/mysql
    meaning: Files in the data folder are not owned by the user that the server runs as.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R mysql:mysql /var/lib/mysql`'
    source: seen in public reports; MariaDB/mariadb-docker docker-entrypoint.sh @1b6429ba
  - match: 'InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB {version}.'
    class: data-version
    object: '{version}'
    meaning: The older server was killed, and its redo log cannot be read by the newer one.
    fix: 'Go back to the tag of the version that is named, let it start, stop it cleanly (stop_grace_period: 1m), then upgrade. Deleting ib_logfile0 can lose data.'
    source: MariaDB/mariadb-docker#456; MariaDB/server, InnoDB's recovery of the redo log
  - match: 'InnoDB: Unable to lock ./ibdata1 error: 11'
    class: data-locked
    object: ibdata1
    meaning: Another server process has the data folder open.
    fix: Let only one container mount the volume and wait until the old one has ended.
    source: mailcow/mailcow-dockerized#3057
  - match: "Can't lock aria control file '{path}' for exclusive use"
    class: data-locked
    object: '{path}'
    meaning: Another server already uses this data folder, or an old one has not exited yet.
    fix: Let only one container mount this volume; stop the other one.
    source: seen in public reports
  - match: 'Aria recovery failed. Please run aria_chk -r on all Aria tables'
    class: data-damaged
    object: /var/lib/mysql/aria_log_control
    meaning: A log of the system tables is damaged, usually after a hard stop.
    fix: >-
      Stop the server and copy the volume, then do what the line says. aria_chk drops the rows that it cannot read, so
      compare the row counts with your latest backup.
    replaces-data: true
    source: seen in public reports
    examples:
      match:
        - |
          mariadb-1  | Aria recovery failed. Please run aria_chk -r on all Aria tables
          mariadb-1 exited with code 1
      no-match:
        - 'Aria recovery failed. Please run aria_chk -r on all Aria tables: No space left on device'
  - match: "Can't open and lock privilege tables: Table 'mysql.{table}' doesn't exist"
    class: database-not-prepared
    object: mysql.{table}
    meaning: 'The system tables are missing: the first start was interrupted, or a wrong or half-empty folder is mounted.'
    fix: >-
      Look into the volume first. If the first start was interrupted, mount a new volume: the image initialises only a
      folder that has no mysql folder in it. If it holds data of yours, stop the server and copy it, give the copy the
      mysql folder of a new server of the same version, and dump your databases from there. The dump lacks accounts and
      stored routines, and may lack rows: compare it with your latest backup. Only if that is more complete, restore the
      backup; changes since the backup are lost.
    replaces-data: true
    source: AzuraCast/AzuraCast#6307; docker-library/docs mariadb/content.md @c4a9ba41
    examples:
      match:
        - |
          mariadb-1  | Can't open and lock privilege tables: Table 'mysql.db' doesn't exist
          mariadb-1 exited with code 1
      no-match:
        - 'Can''t open and lock privilege tables: Table ''mysql.main'' doesn''t exist: Permission denied'
  - match: 'skipped due to $MARIADB_AUTO_UPGRADE{cause}'
    class: database-not-prepared
    object: MARIADB_AUTO_UPGRADE
    meaning: The data is from an older version and its system tables were not upgraded; the server runs, but some features and the health check may fail.
    fix: Set MARIADB_AUTO_UPGRADE=1 for the next start, after a backup.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - match: 'Cannot specify MARIADB_ROOT_PASSWORD_HASH and another MARIADB_ROOT_PASSWORD* option.'
    class: setting-invalid
    object: MARIADB_ROOT_PASSWORD_HASH
    meaning: Two ways to set the root password are given at once.
    fix: Keep one of them.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - match: 'MARIADB_REPLICATION_PASSWORD is mandatory to specify the replication on the replica image.'
    class: setting-missing
    object: MARIADB_REPLICATION_PASSWORD
    meaning: MARIADB_MASTER_HOST makes it a replica, but its login is not complete.
    fix: Set MARIADB_REPLICATION_USER and MARIADB_REPLICATION_PASSWORD.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - match: "Access denied for user '{user}'@'{host}' (using password: {yes_or_no})"
    class: wrong-credentials
    object: '{user}'
    meaning: The password does not match what is stored in the volume, or that user may not connect from that host.
    fix: 'The MARIADB_ variables only apply on the first start: change the password in SQL, or give the client the old one.'
    source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
  - class: data-damaged
    match:
      - 'InnoDB: Missing FILE_CHECKPOINT'
      - 'InnoDB: Missing MLOG_CHECKPOINT'
    object: ib_logfile0
    meaning: The redo log is damaged, usually after a hard stop or a copy of a running database.
    fix: Stop the server and copy the volume before you try any repair. Do not delete ib_logfile0.
    source: seen in public reports
  - match: 'Cannot allocate memory for the buffer pool'
    class: out-of-memory
    object: innodb_buffer_pool_size
    meaning: The server asks for more memory than the container may have.
    usual-fix: true
    fix: Raise the memory limit of the service, or lower innodb_buffer_pool_size.
    source: seen in public reports
  - match: '[ERROR] [Entrypoint]: Both {variable} and'
    class: setting-invalid
    object: '{variable}'
    meaning: The same value is given directly and as a file.
    fix: Remove one of {variable} and {variable}_FILE.
    source: MariaDB/mariadb-docker docker-entrypoint.sh
  - class: database-not-prepared
    match:
      - 'ERROR 1064 (42000) at line {line}: '
      - 'ERROR 1050 (42S01) at line {line}: '
      - 'ERROR 1049 (42000) at line {line}: '
      - 'ERROR 1007 (HY000) at line {line}: '
      - 'ERROR 1396 (HY000) at line {line}: '
      - 'ERROR 1062 (23000) at line {line}: '
      - 'ERROR 1146 (42S02) at line {line}: '
    object: /docker-entrypoint-initdb.d
    meaning: An init script failed at that line, so the database is only partly initialised. The script is not run again on later starts.
    fix: 'Correct the script, then run the rest of it by hand: the image runs its scripts only at the first start.'
    source: seen in public reports
  - match: 'unable to change ownership of {}, functionality unavailable to MariaDB'
    role: noise
    meaning: Memory pressure information of the kernel is not readable in the container; only a cache shrinking feature is lost.
  - match: 'MariaDB upgrade information missing, assuming required'
    role: noise
    meaning: Normal on a folder that never was upgraded.
  - match: 'Starting temporary server'
    role: noise
    meaning: 'On the first start, a temporary server runs the init scripts before the real server starts.'
  - match: 'MariaDB init process done. Ready for start up.'
    role: noise
    meaning: Initialisation has finished. The server starts only after this line, so it may not be accepting connections yet.
  - match: '(This connection closed normally without authentication)'
    role: noise
    meaning: A health check or port probe opened a connection and closed it.
  - match: 'io_uring_queue_init() failed with'
    role: noise
    meaning: The kernel does not allow io_uring, so the server uses another I/O method.
  - match:
      - 'InnoDB: liburing disabled: falling back to innodb_use_native_aio=OFF'
      - 'create_uring failed: falling back to libaio'
    role: noise
    meaning: The server falls back to another I/O method.
  - match:
      - '''user'' entry ''root@{}'' ignored in --skip-name-resolve mode'
      - '''proxies_priv'' entry ''@% root@{}'' ignored in --skip-name-resolve mode'
    role: noise
    meaning: The first start creates an account for the container's host name. That account is not used.
  - match: 'You need to use --log-bin to make --expire-logs-days or --binlog-expire-logs-seconds work'
    role: noise
    meaning: A setting without effect.
  - match: "' as time zone. Skipping it."
    role: noise
    meaning: Printed on every first start.
  - match: 'Got an error reading communication packets'
    role: noise
    meaning: A client disconnected without closing the connection.
  - match: '''user'' entry ''@{}'' ignored in --skip-name-resolve mode'
    role: noise
    meaning: The anonymous account for the host name of the container, which nobody uses.
  - match:
      - 'Incorrect definition of table mysql.{table}: expected column'
      - 'Event Scheduler: An error occurred when initializing system tables'
    class: database-not-prepared
    object: MARIADB_AUTO_UPGRADE
    meaning: The system tables still have the layout of an older version.
    fix: Make a backup, set MARIADB_AUTO_UPGRADE=1, and recreate the container.
    source: mariadb-corporation/mariadb-docs docker-official-image-frequently-asked-questions.md @97b0d93e
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] Incorrect definition of table mysql.event: expected column ''definer'' at position 3 to have type varchar(, found type char(141).'
        - '2026-01-05 10:00:00 0 [ERROR] mariadbd: Event Scheduler: An error occurred when initializing system tables. Disabling the Event Scheduler.'
  - match: 'Bad magic header in tc log'
    class: data-damaged
    replaces-data: true
    object: tc.log
    meaning: The server was not shut down cleanly, and its transaction log is from another version or damaged.
    fix: >-
      Stop the server and copy the data folder. If the image has changed, start the version that ran before, and stop it
      with a long stop_grace_period until it logs "Shutdown complete". Then upgrade. If it has not changed, follow the
      line "Crash recovery failed"; that can lose transactions that were still open.
    source: mariadb-corporation/mariadb-docs docker-official-image-frequently-asked-questions.md @97b0d93e
    examples:
      match:
        - |
          mariadb-1  | 2026-01-05 10:00:00 0 [Note] Recovering after a crash using tc.log
          mariadb-1  | 2026-01-05 10:00:00 0 [ERROR] Bad magic header in tc log
          mariadb-1  | 2026-01-05 10:00:00 0 [ERROR] Can't init tc log
          mariadb-1 exited with code 1
      no-match:
        - '2026-01-05 10:00:00 0 [ERROR] Bad magic header in tc log: Permission denied'

  - id: mariadb/aborted-connection
    title: 'A database connection was not closed cleanly'
    severity: neutral
    match:
      - 'Aborted connection {id:int} to db: ''{database}'''
    unless:
      - 'max_allowed_packet'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 7 [Warning] Aborted connection 7 to db: ''media'' user: ''media'' host: ''172.18.0.3'' (Got an error reading communication packets)'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/account-ignored
    title: 'MariaDB ignores accounts with host names because name lookup is off'
    severity: neutral
    match:
      - 'entry ''{account}'' ignored in --skip-name-resolve mode'
    proves-not: 'That a client cannot log in: these accounts are the defaults from the first start.'
    source: 'MariaDB/server sql/sql_acl.cc @10.11, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [Warning] ''user'' entry ''root@742b8d86bc2c'' ignored in --skip-name-resolve mode.'
        - '2026-01-05 10:00:00 0 [Warning] ''proxies_priv'' entry ''@% root@742b8d86bc2c'' ignored in --skip-name-resolve mode.'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] Server socket created on IP: ''0.0.0.0''.'

  - id: mariadb/already-running
    title: 'Another server uses the data directory'
    severity: error
    match:
      - 'Check that you do not already have another {server} process using the same InnoDB data'
      - 'Unable to lock ./ibdata1 error: 11'
      - 'Can''t lock aria control file'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Check that you do not already have another mariadbd process using the same InnoDB data or log files.'
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11'
        - '2026-01-05 10:00:00 0 [ERROR] mariadbd: Can''t lock aria control file ''/var/lib/mysql/aria_log_control'' for exclusive use, error: 11. Will retry for 30 seconds'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/auth-failed
    title: 'A login to the database is refused'
    severity: error
    match:
      - 'Access denied for user ''{user}''@''{from}'' (using password: {used:word})'
    unless:
      - '''@''localhost'' (using password: NO)'
      # The server's note on a tool inside its container; a program that needs the login says so itself.
      - '[Warning] Access denied for user ''root''@''localhost'''
    proves: "The client's user, password or host does not match an account on the server."
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 7 [Warning] Access denied for user ''cms''@''172.18.0.3'' (using password: YES)'
        - 'pymysql.err.OperationalError: (1045, "Access denied for user ''cms''@''172.18.0.3'' (using password: YES)")'
        - 'ERROR 1045 (28000): Access denied for user ''root''@''localhost'' (using password: YES)'
      no-match:
        - '2026-01-05 10:00:00 7 [Warning] Access denied for user ''root''@''localhost'' (using password: YES)'
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/corrupt
    title: 'InnoDB cannot open its data'
    severity: error
    match:
      - 'Database page corruption on disk or a failed'
      - 'Missing FILE_CHECKPOINT'
      - 'InnoDB: Plugin initialization aborted'
    check: >-
      Read the first InnoDB error of this start: a lock, a denied permission or a lack of memory also ends here. Stop
      the server and copy its data folder before any repair.
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Database page corruption on disk or a failed read of file'
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Missing FILE_CHECKPOINT(1234) at 1300'
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Plugin initialization aborted with error Data structure corruption'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/data-not-writable
    shows: denied-path
    title: 'The database cannot use its data directory'
    severity: error
    match:
      - 'Operating system error number 13 in a file operation'
      - 'Can''t create test file ''{path}'' (Errcode: 13'
      - 'Can''t create/write to file ''{path}'' (Errcode: 13'
      - 'Can''t create/write to file ''{path}'' (Errcode: 30'
      - '--initialize specified but the data directory has files in it'
      - 'mysqld: Can''t create directory ''{path}'' (OS errno 13'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Operating system error number 13 in a file operation.'
        - '2026-01-05 10:00:00 0 [Warning] Can''t create test file ''/var/lib/mysql/db1.lower-test'' (Errcode: 13 "Permission denied")'
        - '2026-01-05 10:00:00 0 [ERROR] mariadbd: Can''t create/write to file ''/var/lib/mysql/aria_log_control'' (Errcode: 13 "Permission denied")'
        - '2026-01-05 10:00:00 0 [ERROR] mariadbd: Can''t create/write to file ''/var/lib/mysql/aria_log_control'' (Errcode: 30 "Read-only file system")'
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'
        - 'mysqld: Can''t create directory ''/var/lib/mysql/'' (OS errno 13 - Permission denied)'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/data-version
    title: 'The data directory does not match this version of the database'
    severity: error
    match:
      - 'Upgrade after a crash is not supported'
      - 'Unsupported redo log format'
      - 'Invalid MySQL server downgrade: Cannot downgrade from'
      - 'Cannot upgrade from {old:word} to {new:word}'
    fix: >-
      Start the version that wrote the data again and stop it cleanly. Make a dump with it before you change the
      version.
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB 10.5.9.'
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Unsupported redo log format. The redo log was created with MariaDB 11.4.2.'
        - '2026-01-05T10:00:00.000000Z 1 [ERROR] [MY-014061] [InnoDB] Invalid MySQL server downgrade: Cannot downgrade from 80400 to 80036.'
        - '2026-01-05T10:00:00.000000Z 1 [ERROR] [MY-014060] [Server] Invalid MySQL server upgrade: Cannot upgrade from 50744 to 80400. Upgrade to next major version is only allowed from the last LTS release'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/database-denied
    title: 'A user has no permission to use a database'
    severity: error
    shows: missing-database
    match:
      - 'Access denied for user ''{user}''@''{from}'' to database ''{database}'''
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - 'ERROR 1044 (42000): Access denied for user ''cms''@''%'' to database ''cms2'''
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/database-missing
    title: 'The requested MariaDB or MySQL database does not exist'
    severity: error
    shows: missing-database
    match:
      - match: 'Unknown database ''{database}'''
        class: database-not-prepared
        any-program: true
    fix: >-
      Correct the database's name in the client, or create {database}. MYSQL_DATABASE is read only at the first start.
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - 'pymysql.err.OperationalError: (1049, "Unknown database ''cms2''")'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/files-limit
    title: 'The open file limit is lower than the database requested'
    severity: neutral
    match:
      - 'Could not increase number of max_open_files to more than {limit:int}'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [Warning] Could not increase number of max_open_files to more than 1024 (request: 32190)'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/gone-away
    title: 'A client lost its connection to the database'
    severity: neutral
    match:
      - match: 'MySQL server has gone away'
        class: peer-unreachable
        any-program: true
      - 'Lost connection to MySQL server during query'
      - 'Server has gone away'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - 'pymysql.err.OperationalError: (2006, "MySQL server has gone away (ConnectionResetError(104, ''Connection reset by peer''))")'
        - 'pymysql.err.OperationalError: (2013, ''Lost connection to MySQL server during query'')'
        - '(2006, "Server has gone away")'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/host-not-allowed
    title: 'The database refuses connections from this host'
    severity: error
    match:
      - 'is not allowed to connect to this {} server'
      - ''' is blocked because of many connection errors'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - 'Host ''172.18.0.3'' is not allowed to connect to this MariaDB server'
        - 'Host ''172.18.0.3'' is blocked because of many connection errors; unblock with ''mariadb-admin flush-hosts'''
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/listening
    title: 'The database is listening'
    severity: info
    match:
      - 'Server socket created on IP: ''{:ip}'', port: ''{listening:port}'''
      - 'Server socket created on IP: ''{:ip}''.'
      - 'socket: ''/var/run/mysqld/mysqld.sock''  port: {listening:port}'
    unless:
      - 'port: 0'
    identifies: true
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [Note] Server socket created on IP: ''0.0.0.0'', port: ''3306''.'
        - '2026-01-05 10:00:00 0 [Note] Server socket created on IP: ''0.0.0.0''.'
        - 'Version: ''8.0.36''  socket: ''/var/run/mysqld/mysqld.sock''  port: 3306  MySQL Community Server - GPL.'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/no-space
    shows: full-disk
    title: 'The database cannot write: its volume is full'
    severity: error
    match:
      - '(Errcode: 28 '
      - 'Disk is full writing ''{path}'''
      - 'Operating system error number 28 in a file operation'
    also: [app/no-space]
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 7 [ERROR] mariadbd: Disk got full writing ''shop.#sql'' (Errcode: 28 "No space left on device")'
        - '2026-01-05 10:00:00 7 [ERROR] mysqld: Disk is full writing ''./binlog.000001'''
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Operating system error number 28 in a file operation.'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/packet-too-large
    title: 'A packet is larger than max_allowed_packet'
    severity: error
    match:
      - match: 'Got a packet bigger than ''max_allowed_packet'' bytes'
        class: limit-reached
        any-program: true
      - 'Packet for query is too large'
      - 'Got packet bigger than ''max_allowed_packet'' bytes'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 7 [Warning] Aborted connection 7 to db: ''media'' user: ''media'' host: ''172.18.0.3'' (Got a packet bigger than ''max_allowed_packet'' bytes)'
        - 'com.mysql.cj.jdbc.exceptions.PacketTooBigException: Packet for query is too large (2,500,000 > 1,048,576)'
        - 'ERROR 1153 (08S01): Got packet bigger than ''max_allowed_packet'' bytes'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/password-not-set
    title: 'No root password is set for the new database'
    severity: error
    match:
      - match: 'Database is uninitialized and password option is not specified'
        class: setting-missing
        any-program: true
        object: MARIADB_ROOT_PASSWORD
        meaning: The data folder is empty and no way to set the root password was chosen.
        fix: Set MARIADB_ROOT_PASSWORD under environment. If the database should exist already, check its volume first.
        source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
    source: 'docker-library/mariadb and docker-library/mysql docker-entrypoint.sh'
    examples:
      match:
        - '2026-01-05 10:00:00+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/port-in-use
    title: 'The database cannot bind its port'
    severity: error
    match:
      - 'Can''t start server: Bind on TCP/IP port'
    also: [app/port-in-use]
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] Can''t start server: Bind on TCP/IP port. Got error: 98: Address already in use'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/ready
    shows: ready
    title: 'The database accepts connections'
    severity: info
    match:
      - 'mariadbd: ready for connections.'
      - 'mysqld: ready for connections.'
      - '/usr/sbin/mysqld: ready for connections.'
    identifies: true
    ends: ['mariadb/data-not-writable', 'mariadb/already-running']
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [Note] mariadbd: ready for connections.'
        - '2026-01-05 10:00:00 0 [Note] mysqld: ready for connections.'
        - '2026-01-05T10:00:00.000000Z 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: ''8.0.36'''
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/setting-unknown
    title: 'The database does not recognise a setting'
    severity: error
    match:
      - 'unknown variable ''{variable}'''
      - 'unknown option ''{variable}'''
    fix: Correct or remove that option in the service's command or its .cnf file.
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] mariadbd: unknown variable ''max_conections=10'''
        - '2026-01-05 10:00:00 0 [ERROR] mariadbd: unknown option ''--skip-name'''
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'

  - id: mariadb/too-many-connections
    title: 'All database connections are in use'
    severity: error
    match:
      - match: 'Too many connections'
        class: limit-reached
        any-program: true
        object: max_connections
        meaning: All connection slots are in use.
        fix: Lower the pools of the clients or raise --max-connections.
        source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
      - 'has already more than ''max_user_connections'' active connections'
    source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
    examples:
      match:
        - 'pymysql.err.OperationalError: (1040, ''Too many connections'')'
        - '2026-01-05 10:00:00 7 [Warning] Too many connections'
        - 'User cms has already more than ''max_user_connections'' active connections'
      no-match:
        - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'
  - match: "Record has changed since last read in table '{table}'"
    class: data-locked
    object: '{table}'
    meaning: >-
      Another transaction changed the same rows, and this one was rolled back. MariaDB 11.8 detects more of these
      conflicts than 11.4.
    fix: Make the application repeat the whole transaction after error 1020, or update it to a version that does.
    source: mariadb-corporation/mariadb-docs upgrading-from-mariadb-11-4-to-mariadb-11-8.md @97b0d93e
    examples:
      match:
        - 'ERROR 1020 (HY000): Record has changed since last read in table ''orders'''
  - match:
      - 'InnoDB: Cannot add field {} in table {} because after adding it, the row size is'
      - 'Row size too large (> {:int}). Changing some columns to TEXT or BLOB may help'
    class: limit-reached
    meaning: The definition of a table allows rows that are larger than its row format can store.
    fix: >-
      Back up the table, and convert it with ALTER TABLE and ROW_FORMAT=DYNAMIC. If it already has that format, change
      some VARCHAR columns to TEXT.
    source: mariadb-corporation/mariadb-docs troubleshooting-row-size-too-large-errors-with-innodb.md @97b0d93e
    examples:
      match:
        - 'ERROR 1118 (42000): Row size too large (> 8126). Changing some columns to TEXT or BLOB may help. In current row format, BLOB prefix of 0 bytes is stored inline.'
  - match: 'InnoDB: Cannot find table {table} from the internal data dictionary'
    class: data-damaged
    object: '{table}'
    replaces-data: true
    meaning: The table {table} has a definition file, but InnoDB does not know it, as after its files were replaced in part.
    fix: >-
      Stop the server and copy the whole data folder. If you need the table and its .ibd file exists, create the table
      on a new server and bring that file in with IMPORT TABLESPACE, and compare its row count with your latest backup.
      Only if rows are missing, restore that one table from the backup, which loses its later changes. If you do not
      need it, move its .frm file out of the data folder.
    source: mariadb-corporation/mariadb-docs innodb-data-dictionary-troubleshooting.md @97b0d93e
    examples:
      match:
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Cannot find table shop/orders from the internal data dictionary'
      no-match:
        - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Cannot find table shop/orders from the internal data dictionary: Permission denied'
