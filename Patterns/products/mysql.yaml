product: mysql
images: [mysql, mysql/mysql-server, container-registry.oracle.com/mysql/community-server, percona, percona/percona-server, bitnami/mysql, bitnamilegacy/mysql]
image-names: [mysql, mysql-server, percona]
repository: https://github.com/docker-library/mysql
data:
  - {path: /var/lib/mysql, uid: mysql, store: true, volume: true, option: [--datadir]}
  - {path: /bitnami/mysql/data, uid: 1001, of: bitnami, store: true}
query:
  server: [mysqld, mariadbd]
  # MariaDB and MySQL name the time limit differently; --force goes on after the one that is unknown.
  # Neither names the holder of a table lock without a plugin or the performance schema.
  run: |
    file=${MARIADB_ROOT_PASSWORD_FILE:-$MYSQL_ROOT_PASSWORD_FILE}
    export MYSQL_PWD="${MARIADB_ROOT_PASSWORD:-${MYSQL_ROOT_PASSWORD:-$(cat "${file:-/dev/null}")}}"
    [ -n "$MYSQL_PWD$MYSQL_ALLOW_EMPTY_PASSWORD$MARIADB_ALLOW_EMPTY_ROOT_PASSWORD" ] || exit 0
    [ -z "$MYSQL_RANDOM_ROOT_PASSWORD$MARIADB_RANDOM_ROOT_PASSWORD" ] || exit 0
    echo "set session time_zone = 'SYSTEM';
      set session max_statement_time = 2;
      set session max_execution_time = 2000;
      set session transaction read only;
      select concat('max-sessions|', @@max_connections);
      select concat_ws('|', 'session', p.id, substring_index(p.host, ':', 1),
          case when t.trx_state = 'LOCK WAIT' or p.state like 'Waiting for%lock' then 'waiting'
            when p.command <> 'Sleep' then 'active' when t.trx_id is null then 'idle' else 'idle in transaction' end,
          least(p.time, coalesce(timestampdiff(second, t.trx_wait_started, now()), p.time)), '')
        from information_schema.processlist p left join information_schema.innodb_trx t on t.trx_mysql_thread_id = p.id
        where p.id <> connection_id() and p.command <> 'Daemon';
      select concat_ws('|', 'blocked-by', waiting_pid, blocking_pid) from sys.innodb_lock_waits
        where blocking_pid not in (select trx_mysql_thread_id from information_schema.innodb_trx where trx_state = 'LOCK WAIT');" |
      "$(command -v mariadb || command -v mysql)" -hlocalhost --protocol=socket -uroot -NB --force --connect-timeout=2
  refusal: Access denied
  check: [-e, 'select id, host, command, time, state from information_schema.processlist']
  end-session: [-e, 'kill {id}']
rules:
  - match: "socket: '{}'  port: 3306"
    role: ready
  - match: 'Database is uninitialized and password option is not specified'
    class: setting-missing
    object: MYSQL_ROOT_PASSWORD
    meaning: The data folder is empty and none of the three ways to set the root password was chosen.
    fix: Set MYSQL_ROOT_PASSWORD under environment. If the database should exist already, check its volume first.
    source: docker-library/mysql 8.4/docker-entrypoint.sh @7f30fdb0
  - match: 'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
    class: setting-invalid
    object: MYSQL_USER
    meaning: MYSQL_USER must not be root.
    fix: Remove MYSQL_USER=root and keep MYSQL_ROOT_PASSWORD, or choose another user name.
    source: docker-library/mysql 8.4/docker-entrypoint.sh @7f30fdb0
  - match: "unknown variable '{option}={value}'."
    class: setting-invalid
    object: '{option}'
    meaning: An option on the command line or in a .cnf file is not known to this version; default-authentication-plugin was removed in 8.4, query_cache and NO_AUTO_CREATE_USER in 8.0.
    fix: 'Remove the option from command: or the config; on 8.4 use --mysql-native-password=ON when old clients need that plugin.'
    source: shyim/shopware-docker#185
  - match: 'Invalid MySQL server downgrade: Cannot downgrade from {from} to {to}. Downgrade is only permitted between patch releases.'
    class: data-version
    object: '{from} to {to}'
    meaning: The volume was opened by a newer release before, often through the tag latest; data cannot be downgraded.
    fix: Set the image tag to the version that the line names first. To really go back, dump the data there and load it into a new volume; MySQL supports that only as far as the previous LTS series, not to 5.7, and only if the data uses no newer feature.
    versions: ">=8.1"
    source: docker-library/mysql#1007; MySQL 8.0 and 8.4 manuals, Downgrading MySQL
  - match: 'Failed to set datadir to'
    class: path-not-permitted
    object: /var/lib/mysql
    meaning: The server has no permission to access its data folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R mysql:mysql /var/lib/mysql`'
    source: seen in public reports; docker-library/mysql docker-entrypoint.sh @7f30fdb0
  - match: 'The error means mysqld does not have the access rights to the directory'
    class: path-not-permitted
    object: /var/lib/mysql
    meaning: Files in the data folder are not owned by the user that the server runs as.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R mysql:mysql /var/lib/mysql`'
    source: seen in public reports; docker-library/mysql docker-entrypoint.sh @7f30fdb0
  - match: 'Cannot create redo log files because data files are corrupt or the database was not shut down cleanly'
    class: data-damaged
    object: ib_logfile0
    meaning: The first start was interrupted, or the log files were deleted after a crash.
    fix: >-
      Stop the server and copy the data folder. Start it on the copy with --innodb-force-recovery=6, and load a dump of
      that into a new volume. This can lose rows without an error, so compare each table's row count with your latest
      backup. Only if the backup is more complete, restore it; changes since the backup are lost.
    replaces-data: true
    source: seen in public reports; MySQL 9.5 manual, InnoDB Recovery
    examples:
      match:
        - |
          mysql-1  | Cannot create redo log files because data files are corrupt or the database was not shut down cleanly
          mysql-1 exited with code 1
      no-match:
        - 'Cannot create redo log files because data files are corrupt or the database was not shut down cleanly: Permission denied'
  - match: 'Cannot boot server version {to} on data directory built by version {from}. Downgrade is not supported'
    class: data-version
    object: '{from} to {to}'
    meaning: The data folder was opened by a newer MySQL before, and data cannot be downgraded.
    fix: Set the image tag to at least the version that the line names.
    versions: "8.0"
    source: tpetry/stackbricks-community#22
  - match: 'Invalid MySQL server upgrade: Cannot upgrade from {from} to {to}'
    class: data-version
    object: '{from} to {to}'
    meaning: 'The upgrade skips too many versions. A major series can only upgrade data from the last long-term support release before it.'
    fix: Start once with the LTS in between (8.0, then 8.4, then 9.x), stop cleanly, and continue.
    versions: ">=8.1"
    source: docker/getting-started-todo-app#63
  - match: 'Upgrade is not supported after a crash or shutdown with innodb_fast_shutdown = 2. This redo log was created with'
    class: data-version
    object: innodb_fast_shutdown
    meaning: The old server was killed, so its redo log still contains changes that the new version cannot read.
    fix: 'Start the old version once more, stop it with docker stop and enough stop_grace_period, then upgrade. Do not delete the redo log: it loses committed data.'
    source: docker-library/mysql#1029; MySQL 8.0 manual, Upgrading MySQL Binary or Package-based Installations
  - match: '--initialize specified but the data directory has files in it. Aborting.'
    class: data-damaged
    meaning: 'The folder is not empty but has no finished database: a first start that was cut off, lost+found, or a volume mounted one level too deep.'
    fix: 'Check what the folder mounted at /var/lib/mysql holds: another database, or leftovers from a failed first start. Mount the right folder, or a new volume beside the old one.'
    source: docker-library/mysql#1078
    examples:
      match:
        - |
          mysql-1  | --initialize specified but the data directory has files in it. Aborting.
          mysql-1 exited with code 1
  - match: "Could not open file '{path}' for error logging: Permission denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The mysql user may not write the log file that the configuration names.
    fix: Remove log-error from the configuration, or make the container's user the owner of the folder that contains {path}.
    source: mysql/mysql-server share/messages_to_error_log.txt @01388acc
    examples:
      match:
        - |
          mysql-1  | Could not open file '/var/log/mysql/error.log' for error logging: Permission denied
          mysql-1 exited with code 1
  - match: 'Unable to lock ./ibdata1 error: 11'
    class: data-locked
    object: ibdata1
    meaning: Another mysqld has the data folder open, usually a second container on the same volume or the old one that is still shutting down.
    fix: Let only one container use the volume; wait for the old one to end. On network shares without locks use a local volume.
    source: mailcow/mailcow-dockerized#3057
  - match: "Different lower_case_table_names settings for server ('{new}') and data dictionary ('{old}')."
    class: setting-invalid
    object: lower_case_table_names
    meaning: This setting is fixed when the data folder is made and now differs, also when a folder moves between Windows or macOS and Linux.
    fix: Set it back to the stored value; changing it needs a dump and a fresh volume.
    versions: ">=8.0"
    source: bitnami/bitnami-docker-mysql#146; MySQL 8.0 manual, Identifier Case Sensitivity
  - match: "Can't start server: Bind on TCP/IP port: Address already in use"
    class: port-taken
    object: '3306'
    meaning: 'Something else listens on the port inside the same network namespace, typical with network_mode: host.'
    fix: Stop the other server, or choose another --port.
    source: mysql/mysql-server share/messages_to_error_log.txt @01388acc
  - match: 'mysqld: [ERROR] Found option without preceding group in config file {file} at line {line}.'
    class: setting-invalid
    object: '{file}'
    meaning: A line of a mounted .cnf comes before any [mysqld] header.
    fix: Put [mysqld] at the top of the file.
    source: mysql/mysql-server share/messages_to_error_log.txt @01388acc (short form of the text)
    examples:
      match:
        - |
          mysql-1  | mysqld: [ERROR] Found option without preceding group in config file /etc/mysql/conf.d/custom.cnf at line 1.
          mysql-1 exited with code 1
  - match: 'Fatal glibc error: CPU does not support x86-64-v2'
    class: wrong-platform
    any-program: true
    object: x86-64-v2
    meaning: The base system of the image needs a newer processor, or the virtual machine hides its features.
    fix: Give the virtual machine the CPU type host, or use a tag on an older base (-oraclelinux8, -debian).
    source: bminor/glibc sysdeps/x86/dl-get-cpu-features.c @04e750e7
  - match: "Access denied for user '{user}'@'{host}' (using password: {yes_or_no})"
    class: wrong-credentials
    object: '{user}'
    meaning: The password does not match the one stored in the volume, or no such user may connect from that host.
    fix: 'The MYSQL_ variables only apply on the first start: change the password with ALTER USER, or give the client the old one. NO at the end means that the client sent none.'
    source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
  - match: "Host '{host}' is not allowed to connect to this MySQL server"
    class: refused-by-policy
    object: '{host}'
    meaning: No account matches this client address; root is often only there for localhost.
    fix: Create an account for {host} with CREATE USER, and grant it the database that it needs. MYSQL_USER and MYSQL_ROOT_HOST only apply at the first start.
    source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
  - match: 'Too many connections'
    class: limit-reached
    object: max_connections
    meaning: All connection slots are in use.
    fix: Make the pools of the clients smaller or raise --max-connections.
    source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
  - match: 'Cannot allocate memory for the buffer pool'
    class: out-of-memory
    object: innodb_buffer_pool_size
    meaning: The server asks for more memory than the container may have.
    usual-fix: true
    fix: Raise the memory limit of the service, or lower innodb_buffer_pool_size.
    source: seen in public reports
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
  - match: 'Starting temporary server'
    role: noise
    meaning: 'On the first start, a temporary server runs the init scripts and stops before the real server starts. Connection refused during this time is normal.'
  - match: 'MySQL init process done. Ready for start up.'
    role: noise
    meaning: Initialisation has finished. The server starts only after this line, so it may not be accepting connections yet.
  - match: 'CA certificate ca.pem is self signed'
    role: noise
    meaning: The server makes its own certificate on the first start.
  - match: "The syntax '--skip-host-cache' is deprecated"
    role: noise
    meaning: An option of the image; nothing to do.
  - match: 'Insecure configuration for --pid-file'
    role: noise
    meaning: Printed by every container of this image.
  - match: 'mbind: Operation not permitted'
    role: noise
    meaning: The container is not allowed to bind memory to specific processors. The server works without this.
  - match: "' as time zone. Skipping it."
    role: noise
    meaning: Printed on every first start.
  - match: 'is created with an empty password ! Please consider switching off'
    role: noise
    meaning: The first start sets the password a moment later.
  - match: 'Got an error reading communication packets'
    role: noise
    meaning: A client disconnected without closing the connection.
  - match: 'Table ''mysql.plugin'' doesn''t exist'
    class: data-damaged
    meaning: The system tables are missing, because the first start was interrupted or another server wrote the data.
    fix: >-
      Look for an earlier error in the log of the first start, and check that the image is the product and version that
      wrote the volume. Stop the server and copy the volume before any repair.
    examples:
      match:
        - 'mysqld: Table ''mysql.plugin'' doesn''t exist'
  - match: 'Error while setting value ''{}NO_AUTO_CREATE_USER{}'' to ''sql_mode'''
    class: setting-invalid
    object: sql_mode
    meaning: MySQL 8.0 removed the SQL mode NO_AUTO_CREATE_USER.
    fix: Remove NO_AUTO_CREATE_USER from sql_mode in the command or the .cnf file, and keep the other modes.
    versions: ">=8.0"
    source: AtlasOfLivingAustralia/ala-install#433; the wording is from public reports
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-000077] [Server] /usr/sbin/mysqld: Error while setting value ''STRICT_TRANS_TABLES,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION'' to ''sql_mode''.'
  - match: 'Variable ''sql_mode'' can''t be set to the value of ''NO_AUTO_CREATE_USER'''
    class: setting-invalid
    any-program: true
    object: sql_mode
    meaning: A client or a dump sets the SQL mode NO_AUTO_CREATE_USER, which MySQL 8.0 removed.
    fix: >-
      Remove NO_AUTO_CREATE_USER from the client's SQL modes, or from a copy of the dump. If a framework sets it,
      upgrade the framework.
    source: Cacti/cacti#2007; omeka/Omeka#858
    examples:
      match:
        - 'ERROR 1231 (42000) at line 6: Variable ''sql_mode'' can''t be set to the value of ''NO_AUTO_CREATE_USER'''
  - match: 'unknown option ''--skip-host-cache'''
    class: setting-invalid
    object: skip-host-cache
    meaning: MySQL 8.3 removed this option.
    fix: Replace skip-host-cache with host_cache_size=0 in the command or the .cnf file.
    versions: ">=8.3"
    source: docker-library/mysql#1002; testcontainers/testcontainers-java#8130
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-000068] [Server] unknown option ''--skip-host-cache''.'
  - match: '[Server] unknown option ''--skip-ssl'''
    class: setting-invalid
    object: skip-ssl
    meaning: MySQL 8.4 removed this option.
    fix: >-
      Remove skip-ssl from the command or the .cnf file. Do not replace it with ssl-mode, which is an option of the
      client.
    versions: ">=8.4"
    source: docker-library/mysql#1053
    examples:
      match:
        - |
          mysql-1  | 2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-000068] [Server] unknown option '--skip-ssl'.
          mysql-1 exited with code 1
  - match: '[Server] unknown variable ''mysql-native-password={}'''
    class: setting-invalid
    object: mysql-native-password
    meaning: MySQL 8.4 introduced this option, and MySQL 9 removed it together with the login method.
    fix: >-
      Remove mysql-native-password from the command or the .cnf file. On MySQL 9, every account also needs
      caching_sha2_password; change the method with ALTER USER.
    source: >-
      MySQL 8.4 manual, What Is New in MySQL 8.4; Percona Server 8.4 manual, Breaking and incompatible changes; the
      wording is from public reports
    examples:
      match:
        - |
          mysql-1  | 2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-000067] [Server] unknown variable 'mysql-native-password=ON'.
          mysql-1 exited with code 1
  - match: 'The plugin ''mysql_native_password'' used to authenticate user {account} is not loaded'
    class: module-missing
    object: mysql_native_password
    meaning: An account cannot log in, because its login method is off in MySQL 8.4 and removed in MySQL 9.
    fix: >-
      Stop the server and copy the data folder first. Then move the account to caching_sha2_password with ALTER USER. If
      no administrator can log in, put that statement into a mounted file, and start the server once with --init-file
      and its path.
    versions: ">=8.4"
    source: ssl/ezXSS#186; MySQL 8.4 manual, What Is New in MySQL 8.4
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [Warning] [MY-010312] [Server] The plugin ''mysql_native_password'' used to authenticate user ''root''@''%'' is not loaded. Nobody can currently login using this account.'
  - match: 'Missing unique key for constraint ''{constraint}'' in the referenced table ''{table}'''
    class: database-not-prepared
    any-program: true
    object: '{table}'
    meaning: Since MySQL 8.4, a foreign key must refer to a primary key or a unique key.
    fix: >-
      Add a unique key to the referenced columns of {table}. If their values need not be unique, start the server with
      --skip-restrict-fk-on-non-standard-key.
    source: MySQL 8.4 manual, What Is New in MySQL 8.4; the wording is from public reports
    examples:
      match:
        - 'ERROR 6125 (HY000) at line 75: Failed to add the foreign key constraint. Missing unique key for constraint ''orders_ibfk_1'' in the referenced table ''clients'''
  - match: 'Can''t create thread to handle bootstrap (errno: 1)'
    class: kernel-setting
    meaning: >-
      The server is not permitted to start a thread, usually because an old container runtime blocks a system call of
      the image. This is not a sign of damaged data.
    fix: Upgrade Docker Engine, runc and libseccomp on the host.
    source: docker-library/mysql#1058; docker-library/mysql#1067
    examples:
      match:
        - |
          mysql-1  | 2026-01-05T10:00:00.000000Z 0 [Warning] [MY-010001] [Server] Can't create thread to handle bootstrap (errno: 1)
          mysql-1  | 2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-010020] [Server] Data Dictionary initialization failed.
          mysql-1  | 2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-010119] [Server] Aborting
          mysql-1 exited with code 1
  - match:
      - 'Error in parsing {kind:word} {name} during upgrade.'
      - 'Error in parsing Triggers from {name}.TRG file'
    class: data-version
    meaning: >-
      The upgrade stopped at a routine, trigger or event whose SQL the new version rejects, such as GROUP BY with DESC.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy. There, correct the definition
      that the line names. Stop it cleanly, and upgrade the copy. Only if the former version does not start, restore a
      backup; changes since the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: >-
      Cloud SQL for MySQL manual, Troubleshooting in-place major version upgrade to MySQL 8.0; mysql/mysql-server
      share/messages_to_error_log.txt @01388acc
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-013235] [Server] Error in parsing Routine ''shop''.''totals'' during upgrade. You have an error in your SQL syntax'
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-010198] [Server] Error in parsing Triggers from orders.TRG file.'
      no-match:
        - 'Error in parsing Routine ''shop''.''totals'' during upgrade. You have an error in your SQL syntax: Permission denied'
  - match: 'Upgrade cannot proceed due to an existing prepared XA transaction'
    class: data-version
    meaning: The former version left an XA transaction that is neither committed nor rolled back.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy. There, commit or roll back each
      transaction that XA RECOVER lists. Load a dump of it into a new volume, since the failed upgrade has damaged the
      folder. Only if that fails, restore a backup; changes since the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: Cloud SQL for MySQL manual, Troubleshooting in-place major version upgrade to MySQL 8.0
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-013527] [Server] Upgrade cannot proceed due to an existing prepared XA transactions'
      no-match:
        - 'Upgrade cannot proceed due to an existing prepared XA transactions: Permission denied'
  - match: 'Table name ''{table}'' containing upper case characters is not allowed with lower_case_table_names = 1'
    class: data-version
    object: '{table}'
    meaning: With lower_case_table_names=1, the upgrade to MySQL 8.0 accepts only table names in lower case.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy with --lower-case-table-names=0,
      without which it cannot find these tables. There, give them lower-case names with RENAME TABLE, in a database
      whose name is in lower case too. Stop it cleanly, and upgrade the copy with the setting at 1 again. Only if the
      former version does not start, restore a backup; changes since the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: Cloud SQL for MySQL manual, Troubleshooting in-place major version upgrade to MySQL 8.0
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-013521] [Server] Table name ''shop.Orders'' containing upper case characters is not allowed with lower_case_table_names = 1.'
      no-match:
        - 'Table name ''shop.Orders'' containing upper case characters is not allowed with lower_case_table_names = 1: Permission denied'
  - match: 'Unknown storage engine ''partition'''
    class: data-version
    meaning: A partitioned table uses an engine such as MyISAM, which cannot have partitions since MySQL 8.0.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy. There, convert the partitioned
      tables with ALTER TABLE and ENGINE=InnoDB. Stop it cleanly, and upgrade the copy. Only if the former version does
      not start, restore a backup; changes since the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: >-
      Cloud SQL for MySQL manual, Troubleshooting in-place major version upgrade to MySQL 8.0; MySQL 8.0 manual,
      Preparing Your Installation for Upgrade
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-013140] [Server] Unknown storage engine ''partition'''
      no-match:
        - 'Unknown storage engine ''partition'': Permission denied'
  - match: 'Partitioned table ''{table}'' is not allowed to use shared tablespace'
    class: data-version
    object: '{table}'
    meaning: The upgrade stopped at a table whose partitions are in a shared tablespace.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy. There, move each partition to a
      file-per-table tablespace. Stop it cleanly, and upgrade the copy. Only if the former version does not start,
      restore a backup; changes since the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: mysql/mysql-server share/messages_to_error_log.txt @01388acc
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [Server] Partitioned table ''shop/orders'' is not allowed to use shared tablespace ''innodb_system''. Please move all partitions to file-per-table tablespaces before upgrade.'
      no-match:
        - 'Partitioned table ''shop/orders'' is not allowed to use shared tablespace ''innodb_system''. Please move all partitions to file-per-table tablespaces before upgrade: Permission denied'
  - match:
      - 'Num of Indexes in InnoDB doesn''t match with Indexes from server'
      - 'Error in fixing SE data for {table}'
    class: data-version
    meaning: The upgrade stopped at a table whose definition differs between its .frm file and InnoDB's dictionary.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy. There, dump and reload the table.
      Stop it cleanly, and upgrade the copy. Only if the former version does not start, restore a backup; changes since
      the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: Cloud SQL for MySQL manual, Troubleshooting in-place major version upgrade to MySQL 8.0
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-012084] [InnoDB] Num of Indexes in InnoDB doesn''t match with Indexes from server'
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-010767] [Server] Error in fixing SE data for shop.orders'
      no-match:
        - 'Num of Indexes in InnoDB doesn''t match with Indexes from server: Permission denied'
  - match: '[InnoDB] Foreign key name:{name} is too long'
    class: data-version
    object: '{name}'
    meaning: The upgrade stopped at a foreign key whose name has more than 64 characters.
    fix: >-
      Stop the server, copy the data folder, and start the former version on the copy. There, recreate the foreign key
      with a shorter name. Stop it cleanly, and upgrade the copy. Only if the former version does not start, restore a
      backup; changes since the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: Cloud SQL for MySQL manual, Troubleshooting in-place major version upgrade to MySQL 8.0
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-012054] [InnoDB] Foreign key name:shop/customer_subscription_invoice_line_item_adjustments_archive_ibfk_1 is too long'
      no-match:
        - 'Foreign key name:shop/customer_subscription_invoice_line_item_adjustments_archive_ibfk_1 is too long: Permission denied'
  - match: 'Server upgrade started with version {new:int}, but server upgrade of version {old:int} is still pending'
    class: data-version
    meaning: An earlier upgrade of this data folder did not finish.
    fix: >-
      Stop the server and copy the data folder. On the copy, start the version that began the earlier upgrade, without
      --upgrade=MINIMAL, and let it finish. Then upgrade the copy. Only if that fails, restore a backup; changes since
      the backup are lost.
    replaces-data: true
    versions: ">=8.0"
    source: bitnami/containers#74344; MySQL 8.0 manual, Before You Begin, and Preparing Your Installation for Upgrade
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-013379] [Server] Server upgrade started with version 80038, but server upgrade of version 80038 is still pending.'
      no-match:
        - 'Server upgrade started with version 80038, but server upgrade of version 80038 is still pending: Permission denied'
  - match: 'Server shutting down because upgrade is required, yet prohibited by the command line option ''--upgrade=NONE'''
    class: data-version
    object: '--upgrade=NONE'
    meaning: The data is from an older version, and the option --upgrade=NONE forbids upgrading it.
    fix: >-
      Set the image tag to the version that wrote the data. If you want the upgrade, make a backup and then remove
      --upgrade=NONE.
    versions: ">=8.0"
    source: mysql/mysql-server share/messages_to_error_log.txt @01388acc
    examples:
      match:
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [Server] Server shutting down because upgrade is required, yet prohibited by the command line option ''--upgrade=NONE''.'

  - id: mysql/auth-plugin
    title: "A client does not support the server's authentication method"
    severity: error
    match:
      - match: 'Authentication plugin ''{plugin}'' cannot be loaded'
        class: protocol-mismatch
        any-program: true
      - match: 'Client does not support authentication protocol requested by server'
        class: protocol-mismatch
        object: caching_sha2_password
        meaning: The client's driver is too old for this server's authentication method.
        fix: Update the driver of the client.
        source: seen in public reports
    source: 'mysql/mysql-server share/messages_to_error_log.txt'
    examples:
      match:
        - 'ERROR 2059 (HY000): Authentication plugin ''caching_sha2_password'' cannot be loaded: No such file'
        - 'Error: ER_NOT_SUPPORTED_AUTH_MODE: Client does not support authentication protocol requested by server; consider upgrading MySQL client'
      no-match:
        - '2026-01-05T10:00:00.000000Z 0 [System] [MY-013576] [InnoDB] InnoDB initialization has started.'

  - id: mysql/native-password-removed
    title: 'The server no longer supports mysql_native_password'
    severity: error
    match:
      - match: 'Plugin ''mysql_native_password'' is not loaded'
        class: module-missing
        object: mysql_native_password
        meaning: From 8.4 on the old login method is off, and from 9.0 it is gone, but an account or client still requires it.
        fix: On 8.4 add --mysql-native-password=ON to command:, or move the account to caching_sha2_password.
        versions: ">=8.4"
        source: go-mysql-org/go-mysql mysql/errname.go @e5cf1da8
      - 'unknown variable ''default-authentication-plugin='
    also: [mariadb/setting-unknown]
    fix: >-
      Remove default-authentication-plugin from the options, and move the accounts to caching_sha2_password with ALTER
      USER. MySQL 8.4 still accepts the old method with --mysql-native-password=ON.
    source: 'mysql/mysql-server share/messages_to_error_log.txt'
    examples:
      match:
        - 'ERROR 1524 (HY000): Plugin ''mysql_native_password'' is not loaded'
        - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-000067] [Server] unknown variable ''default-authentication-plugin=mysql_native_password''.'
      no-match:
        - '2026-01-05T10:00:00.000000Z 0 [System] [MY-013576] [InnoDB] InnoDB initialization has started.'

  - id: mysql/root-user-variable
    title: 'MYSQL_USER or MARIADB_USER must not be root'
    severity: error
    match:
      - 'USER="root", {}USER and {}PASSWORD are for configuring a regular user'
    fix: >-
      Remove MYSQL_USER or MARIADB_USER, or give it another name. The password of root belongs in MYSQL_ROOT_PASSWORD.
    source: 'docker-library/mysql docker-entrypoint.sh'
    examples:
      match:
        - '2026-01-05 10:00:00+00:00 [ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
      no-match:
        - '2026-01-05T10:00:00.000000Z 0 [System] [MY-013576] [InnoDB] InnoDB initialization has started.'

  - id: mysql/signal-killed
    title: 'The server reports that it got a signal'
    severity: error
    match:
      - 'mysqld got signal {signal:int} '
      - 'mariadbd got signal {signal:int} '
    check: >-
      Read the lines before this one, and the query that the crash report names. If the server crashes at each start,
      stop it and copy the data folder.
    source: 'mysql/mysql-server share/messages_to_error_log.txt'
    examples:
      match:
        - '2026-01-05T10:00:00Z UTC - mysqld got signal 11 ;'
        - '260105 10:00:00 [ERROR] mariadbd got signal 6 ;'
      no-match:
        - '2026-01-05T10:00:00.000000Z 0 [System] [MY-013576] [InnoDB] InnoDB initialization has started.'
