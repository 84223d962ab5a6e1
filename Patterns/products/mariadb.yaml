product: mariadb
images: [mariadb, linuxserver/mariadb, lscr.io/linuxserver/mariadb, bitnami/mariadb, bitnamilegacy/mariadb, mariadb/server, yobasystems/alpine-mariadb]
ready:
  - "socket: '{}'  port: 3306"
refuses:
  - says: 'Database is uninitialized and password option is not specified'
    class: setting-missing
    object: MARIADB_ROOT_PASSWORD
    means: The data folder is empty and no way to set the root password was chosen.
    fix: Set MARIADB_ROOT_PASSWORD under environment. If the database should exist already, check its volume first.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - says: 'mariadbd failed while attempting to check config'
    class: setting-invalid
    means: 'The server does not accept an option from command: or a mounted .cnf; the lines below name it.'
    fix: Correct or remove that option; options of MySQL 8 are often unknown here.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - says:
      - 'The error means mariadbd does not have the access rights to the directory'
      - 'The error means mysqld does not have the access rights to the directory'
    class: path-not-permitted
    object: /var/lib/mysql
    means: Files in the data folder do not belong to the user of the server.
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R mysql:mysql /var/lib/mysql`'
    source: seen in public reports; MariaDB/mariadb-docker docker-entrypoint.sh @1b6429ba
  - says: 'InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB {version}.'
    class: data-version
    object: '{version}'
    means: The older server was killed, and its log cannot be read by the newer one.
    fix: 'Go back to the tag of the version that is named, let it start, stop it cleanly (stop_grace_period: 1m), then upgrade. Deleting ib_logfile0 can lose data.'
    source: MariaDB/mariadb-docker#456; MariaDB/server, InnoDB's recovery of the redo log
  - says: 'InnoDB: Unable to lock ./ibdata1 error: 11'
    class: data-locked
    object: ibdata1
    means: Another server process has the data folder open.
    fix: Let only one container mount the volume and wait until the old one has ended.
    source: mailcow/mailcow-dockerized#3057
  - says: "Can't lock aria control file '{path}' for exclusive use"
    class: data-locked
    object: '{path}'
    means: Another server already uses this data folder, or an old one has not ended yet.
    fix: Let only one container mount this volume; stop the other one.
    source: seen in public reports
  - says: 'Aria recovery failed. Please run aria_chk -r on all Aria tables'
    class: data-damaged
    object: /var/lib/mysql/aria_log_control
    means: A log of the system tables is damaged, mostly after a hard stop.
    fix: Copy the volume first, then do what the line says.
    source: seen in public reports
  - says: "Can't open and lock privilege tables: Table 'mysql.{table}' doesn't exist"
    class: database-not-prepared
    object: mysql.{table}
    means: 'The system tables are missing: the first start was cut off, or a wrong or half-empty folder is mounted.'
    fix: 'Look into the volume first. If it holds data of yours, copy it and restore a backup. If the first start was cut off, mount a new volume: the image initialises only a folder that has no mysql folder in it.'
    source: AzuraCast/AzuraCast#6307; docker-library/docs mariadb/content.md @c4a9ba41
  - says: 'skipped due to $MARIADB_AUTO_UPGRADE{cause}'
    class: database-not-prepared
    object: MARIADB_AUTO_UPGRADE
    means: The data is from an older version and its system tables were not upgraded; the server runs, but some features and the health check may fail.
    fix: Set MARIADB_AUTO_UPGRADE=1 for the next start, after a backup.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - says: 'Cannot specify MARIADB_ROOT_PASSWORD_HASH and another MARIADB_ROOT_PASSWORD* option.'
    class: setting-invalid
    object: MARIADB_ROOT_PASSWORD_HASH
    means: Two ways to set the root password are given at once.
    fix: Keep one of them.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - says: 'MARIADB_REPLICATION_PASSWORD is mandatory to specify the replication on the replica image.'
    class: setting-missing
    object: MARIADB_REPLICATION_PASSWORD
    means: MARIADB_MASTER_HOST makes it a replica, but its login is not complete.
    fix: Set MARIADB_REPLICATION_USER and MARIADB_REPLICATION_PASSWORD.
    source: MariaDB/mariadb-docker 10.11-ubi/docker-entrypoint.sh @1b6429ba
  - says: "Access denied for user '{user}'@'{host}' (using password: {yes_or_no})"
    class: wrong-credentials
    object: '{user}'
    means: The password does not match what is stored in the volume, or that user may not come from that host.
    fix: 'The MARIADB_ variables only count on the first start: change the password in SQL, or give the client the old one.'
    source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
  - says: 'Too many connections'
    class: limit-reached
    object: max_connections
    means: All connection slots are in use.
    fix: Lower the pools of the clients or raise --max-connections.
    source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
  - says:
      - 'InnoDB: Missing FILE_CHECKPOINT'
      - 'InnoDB: Missing MLOG_CHECKPOINT'
    class: data-damaged
    object: ib_logfile0
    means: The log of the last changes is damaged, mostly after a hard stop or a copy of a running database.
    fix: Stop the server and copy the volume before you try any repair. Do not delete ib_logfile0.
    source: seen in public reports
  - says: 'Cannot allocate memory for the buffer pool'
    class: out-of-memory
    object: innodb_buffer_pool_size
    means: The server asks for more memory than the container may have.
    fix: Raise the memory limit of the service, or lower innodb_buffer_pool_size.
    source: seen in public reports
  - says: '[ERROR] [Entrypoint]: Both {variable} and'
    class: setting-invalid
    object: '{variable}'
    means: The same value is given directly and as a file.
    fix: Remove one of {variable} and {variable}_FILE.
    source: MariaDB/mariadb-docker docker-entrypoint.sh
  - says:
      - 'ERROR 1064 (42000) at line {line}: '
      - 'ERROR 1050 (42S01) at line {line}: '
      - 'ERROR 1049 (42000) at line {line}: '
      - 'ERROR 1007 (HY000) at line {line}: '
      - 'ERROR 1396 (HY000) at line {line}: '
      - 'ERROR 1062 (23000) at line {line}: '
      - 'ERROR 1146 (42S02) at line {line}: '
    class: database-not-prepared
    object: /docker-entrypoint-initdb.d
    means: A script of the first start failed at that line, so the database is only half prepared; it is not tried again on later starts.
    fix: 'Correct the script, then run the rest of it by hand: the image runs its scripts only at the first start.'
    source: seen in public reports
harmless:
  - says: 'unable to change ownership of {}, functionality unavailable to MariaDB'
    why: Memory pressure information of the kernel is not readable in the container; only a cache shrinking feature is lost.
  - says: 'MariaDB upgrade information missing, assuming required'
    why: Ordinary on a folder that never was upgraded.
  - says: 'Starting temporary server'
    why: 'First start: a private server runs the init scripts, then the public one follows.'
  - says: 'MariaDB init process done. Ready for start up.'
    why: The first preparation ended; the server for others starts only after this line, so it is no proof that it serves.
  - says: '(This connection closed normally without authentication)'
    why: A health check or port probe opened a connection and closed it.
  - says: 'io_uring_queue_init() failed with'
    why: The kernel does not allow this way to read files; the server uses another one.
  - says: 'InnoDB: liburing disabled: falling back to innodb_use_native_aio=OFF'
    why: The server uses another way to read files.
  - says: '''user'' entry ''root@{}'' ignored in --skip-name-resolve mode'
    why: The first start makes an account for the host name of the container, which nobody uses.
  - says: 'You need to use --log-bin to make --expire-logs-days or --binlog-expire-logs-seconds work'
    why: A setting without effect.
  - says: "' as time zone. Skipping it."
    why: Printed on every first start.
  - says: 'Got an error reading communication packets'
    why: A client went away without saying so.
  - says: '''user'' entry ''@{}'' ignored in --skip-name-resolve mode'
    why: The anonymous account for the host name of the container, which nobody uses.
data:
  - {path: /var/lib/mysql, uid: 999}
  - {path: /config, uid: 911, note: 'linuxserver image, uid from PUID'}
  - {path: /bitnami/mariadb, uid: 1001, note: Bitnami images}
