# What `fix --apply` asks a server before it takes a snapshot of its files, and how it counts the server's rows.
#
# variables  identify a custom image of the server
# database   any code of the stack may use it, so it is copied without a known connection
# cache      it holds nothing that could be lost
# stop       why the files of no such server survive a power cut. A server with neither this nor a survey is paused.
#
# These scripts run in the server's container, each after `login`, and must leave no error in the server's log.
# survey     prints these lines, with a tab before a value. $LOGTRIAGE_COMMAND has the container's command, a word a line.
#              path PATH        a folder that holds data, and must therefore be on a volume
#              obstacle REASON  a stop would lose data, or a restore of this server alone could not work
#              answered         the server has been asked for its replicas and its primary
#              pause            all data survives a power cut, so a pause is enough; otherwise a person has to allow a stop
#              stop REASON      what would not survive it
#              empty            it holds nothing that could be lost, and gets no snapshot
#            The survey of the kind `any` runs as well for each server that is to be stopped.
# flush      writes to disk what is only in memory, just before the pause for a snapshot or the stop for a restore
# ready      succeeds once the server handles requests, where an open port does not show that; it has no login
# count      prints `table`, a tab and a name for each table, then `listed`, and then `rows`, a tab, a name, a tab and a
#            number for those that it can count within $seconds
# manual     prints a dump; users see this command, so with `login` it must fit in one line of 1,000 bytes
- kind: any
  # A shell without a trap does not pass SIGTERM (bit 0x4000) on, so the engine would kill the server.
  survey: |
    pid=1
    case $(cat /proc/1/comm) in *init | tini*) read -r pid rest < /proc/1/task/1/children ;; esac
    case $(cat "/proc/$pid/comm") in
      sh | ash | bash | dash | *.sh) caught=$(sed -n 's/^SigCgt:.*\(....\)$/\1/p' "/proc/$pid/status") ;;
      *) exit 0 ;;
    esac
    [ $((0x$caught & 0x4000)) != 0 ] || printf 'obstacle\ta stop would kill it, since a shell starts it without exec\n'
- kind: postgres
  variables: [PG_MAJOR]
  database: true
  # Bitnami's images give a custom user no special rights, and keep the superuser's password in another variable.
  login: >-
    value() { printenv "$1" || cat "$(printenv "$1_FILE")" 2>/dev/null; };
    case $PGHOST in /*) ;; *) unset PGHOST ;; esac; unset PGHOSTADDR PGSERVICE;
    export PGUSER=postgres PGPASSWORD="$(value POSTGRESQL_POSTGRES_PASSWORD || value POSTGRES_POSTGRES_PASSWORD)";
    [ -n "$PGPASSWORD" ] || { PGUSER=$(value POSTGRES_USER || value POSTGRESQL_USERNAME); PGUSER=${PGUSER:-postgres};
    PGPASSWORD=$(value POSTGRES_PASSWORD || value POSTGRESQL_PASSWORD); };
    sql="psql -XAtqw -v ON_ERROR_STOP=1 -d template1";
    own="from pg_database where datallowconn and not datistemplate and datname !~ '^before_restore_'";
  manual: pg_dumpall -w
  ready: grep -qs ^ready "$PGDATA/postmaster.pid"
  # Recovery empties unlogged tables, and lacks the last asynchronous commits.
  survey: |
    grep -qsxE 'postgres|postmaster' /proc/[0-9]*/comm || { [ -e "$PGDATA/PG_VERSION" ] || [ -d /bitnami ] || echo empty; exit; }
    ids=$($sql -c "select oid from pg_database where datallowconn and has_database_privilege(oid, 'connect')") || exit 0
    $sql <<'END' || exit 0
    select E'path\t' || setting from pg_settings where name = 'data_directory';
    select E'path\t' || pg_tablespace_location(oid) from pg_tablespace where pg_tablespace_location(oid) <> '';
    select E'obstacle\tit is a replica' where pg_is_in_recovery();
    select E'obstacle\tit has replicas, which would be ahead of the restored data'
      where exists (select from pg_stat_replication) or exists (select from pg_replication_slots);
    select E'obstacle\tit has a subscription, whose publisher would not send the rows again' from (select subname from pg_subscription) s;
    select 'answered';
    END
    wal=$(readlink "$PGDATA/pg_wal") && printf 'path\t%s\n' "$wal"
    unsafe=$($sql -c "select 1 where current_setting('synchronous_commit') = 'off'
      or exists (select from pg_database where datallowconn and not has_database_privilege(oid, 'connect'))") || exit 0
    for id in $ids; do
      found=$(PGDATABASE=$($sql -c "select datname from pg_database where oid = $id") psql -XAtqw -c "
        select 1 from pg_class where relpersistence = 'u' union all
        select 1 from pg_db_role_setting where setconfig::text ~ 'synchronous_commit' limit 1") || exit 0
      unsafe=$unsafe$found
    done
    if [ -z "$unsafe" ]; then echo pause; else printf 'stop\tit may have unlogged tables or asynchronous commits\n'; fi
  count: |
    deadline=$(($(date +%s) + seconds))
    ids=$($sql -c "select oid $own and has_database_privilege(oid, 'connect')") || exit
    export PGOPTIONS="-c statement_timeout=${seconds}s -c lock_timeout=1s -c default_transaction_read_only=on"
    tables="(select c.oid, c.relpages, has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') as readable,
        regexp_replace(concat_ws('.', current_database(), nullif(nspname, 'public'), relname), '[[:cntrl:]]', '?', 'g') as name
      from pg_class c join pg_namespace n on n.oid = relnamespace
      where relkind in ('r', 'p') and relpersistence <> 't' and c.oid >= 16384
        and not exists (select from pg_inherits where inhrelid = c.oid)) tables"
    ask() { PGDATABASE=$($sql -c "select datname from pg_database where oid = $id") psql -XAtqw "$@"; }
    for id in $ids; do ask -c "select E'table\t' || name from $tables" || exit; done
    echo listed
    for id in $ids; do
      ask <<END
    select set_config('log_min_messages', 'panic', false) where current_setting('is_superuser') = 'on' \g /dev/null
    select format('select %L || (select count(*) from %s) where extract(epoch from now()) < $deadline',
      E'rows\t' || name || E'\t', oid::regclass) from $tables where readable order by relpages \gexec
    END
    done
    true
- kind: mysql
  variables: [MARIADB_VERSION, MYSQL_MAJOR]
  database: true
  login: >-
    value() { for name in "MARIADB_$1" "MYSQL_$1"; do printenv "$name" || cat "$(printenv "${name}_FILE")" 2>/dev/null && return; done; };
    client=$(command -v mariadb || echo mysql); export MYSQL_PWD="$(value ROOT_PASSWORD)"; account="-hlocalhost -uroot";
    [ -z "$(value USER)" ] || { [ -n "$MYSQL_PWD$(value ALLOW_EMPTY_PASSWORD)$(value ALLOW_EMPTY_ROOT_PASSWORD)" ] &&
    $client $account -e "do 1" 2>/dev/null; } || { account="-hlocalhost -u$(value USER)"; MYSQL_PWD=$(value PASSWORD); };
    sql="$client $account -NBr --default-character-set=utf8mb4 --max-allowed-packet=1G";
    own="not regexp '^(mysql|sys|(information|performance)_schema|restore_trial_.*|#.*)$'";
  manual: $(command -v mariadb-dump || echo mysqldump) $account --single-transaction --no-tablespaces --routines --events -A
  # Only InnoDB survives a power cut, and only root sees all tables and replicas. The two servers name the state of a
  # replica differently; --force goes on after the statement that is unknown.
  survey: |
    grep -qsxE 'mysqld|mariadbd' /proc/[0-9]*/comm || { [ -d /var/lib/mysql/mysql ] || [ -d /bitnami ] || echo empty; exit; }
    $sql -e "select 'path', @@datadir" || exit 0
    case $account in *-uroot) ;; *) exit 0 ;; esac
    $sql <<END || exit 0
    select 'path', @@innodb_log_group_home_dir;
    select 'path', @@innodb_data_home_dir;
    select 'obstacle', 'it has replicas, which would be ahead of the restored data' from information_schema.processlist
      where command like 'Binlog Dump%';
    select 'obstacle', concat('a stop would empty the MEMORY table ', table_name) from information_schema.tables
      where table_schema $own and engine = 'MEMORY';
    select 'stop', 'it has tables that are not InnoDB, or does not write its log at each commit';
    select 'pause' from dual where @@innodb_flush_log_at_trx_commit > 0 and not exists
      (select 1 from information_schema.tables where table_schema $own and engine <> 'InnoDB');
    END
    printf '%s\n' 'show replica status;' 'show slave status;' 'show all slaves status;' \
      "show variables where variable_name = 'wsrep_on' and value = 'ON';" \
      "select 1 from performance_schema.replication_group_members where member_state <> 'OFFLINE';" |
      $sql --force 2> /dev/null | grep -q . && printf 'obstacle\tit is a replica, or a node of a cluster\n'
    echo answered
  count: |
    deadline=$(($(date +%s) + seconds))
    name="concat(table_schema, '.', table_name)"
    tables="information_schema.tables where table_schema $own and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')"
    $sql -e "select 'table', $name from $tables" || exit
    echo listed
    {
      echo "set session max_statement_time = $seconds;"
      echo "set session max_execution_time = ${seconds}000;"
      echo 'set session lock_wait_timeout = 1;'
      $sql -e "select concat('select ''rows'', ', quote($name), ', count(*) from \`', replace(table_schema, '\`', '\`\`'), '\`.\`',
        replace(table_name, '\`', '\`\`'), '\` where unix_timestamp() < $deadline having unix_timestamp() < $deadline;')
        from $tables order by data_length"
    } | $sql --force --binary-mode 2>/dev/null
    true
- kind: mongodb
  variables: [MONGO_MAJOR]
  database: true
  manual: >-
    mongodump --archive ${MONGO_INITDB_ROOT_USERNAME:+-u "$MONGO_INITDB_ROOT_USERNAME" -p "$MONGO_INITDB_ROOT_PASSWORD"}
  # This command needs no login. Only a server with a journal survives a power cut.
  survey: |
    grep -qsxE 'mongo[ds]' /proc/[0-9]*/comm || { [ -e /data/db/storage.bson ] || [ -d /bitnami ] || echo empty; exit; }
    folder=$(printf '%s\n' "$LOGTRIAGE_COMMAND" | sed -n 's/^--dbpath=//p; /^--dbpath$/{n;p;}')
    [ -z "$folder" ] || printf 'path\t%s\n' "$folder"
    for journal in "${folder:-/data/db}"/journal/WiredTigerLog.* /bitnami/mongodb/data/db/journal/WiredTigerLog.*; do
      [ ! -e "$journal" ] || printf '%s\n' "$LOGTRIAGE_COMMAND" | grep -qx -e --nojournal || echo pause
    done
    "$(command -v mongosh || command -v mongo)" --quiet --eval '
      var node = db.isMaster(), others = (node.hosts || []).concat(node.passives || []).length > 1;
      print(others || node.msg == "isdbgrid" ? "obstacle\tit is a node of a cluster\nanswered" : "answered")' 2> /dev/null
    true
- kind: redis
  variables: [REDIS_DOWNLOAD_SHA]
  database: true
  ready: '! "$(command -v redis-cli || command -v valkey-cli)" ping 2>&1 | grep -q LOADING'
  login: |
    port=$(cat /proc/[0-9]*/cmdline 2> /dev/null | tr '\0' '\n' | sed -nE 's/^[^ ]*(redis|valkey)-server [^ ]*:([0-9]+).*/\2/p' | head -1)
    cli() { "$(command -v redis-cli || command -v valkey-cli)" -h 127.0.0.1 -p "${port:-6379}" "$@" 2> /dev/null | tr -d '\r'; }
    field() { cli info | sed -n "s/^$1://p"; }
    setting() { cli config get "$1" | sed -n 2p; }
    words=$(printf '%s\n' "$LOGTRIAGE_COMMAND" "$REDIS_ARGS" | sed '/--.* /s/  */\n/g')
    option=$(printf '%s\n' "$LOGTRIAGE_COMMAND" | sed -n '/^--requirepass$/{n;p;}')
    word=$(printf '%s\n' "$words" | sed -n '/^--requirepass$/{n;p;}' | tr -d "\"'")
    file=$(printf '%s\n' "$words" | grep '\.conf$' | head -1)
    for password in '' "$option" "$word" "$(printenv "$(printf %s "$word" | tr -d '${}')" 2> /dev/null)" "$REDIS_PASSWORD" "$VALKEY_PASSWORD" \
      "$(sed -nE "s/^requirepass +[\"']?([^\"']*).*/\1/p" "$file" 2> /dev/null)" "$(cat "$REDIS_PASSWORD_FILE" 2> /dev/null)"; do
      [ -z "$password" ] || export REDISCLI_AUTH="$password"
      [ "$(cli ping)" != PONG ] || break
    done
  # A restore starts Redis anew, which then reads the kind of file that its first settings name, whatever CONFIG SET has
  # changed. A server that evicts any key and saves nothing is a cache.
  survey: |
    grep -qsxE '(redis|valkey)-server' /proc/[0-9]*/comm || { [ -n "$(ls -A /data)" ] || [ -d /bitnami ] || echo empty; exit; }
    refuse() { printf 'obstacle\t%s\n' "$1"; exit; }
    folder=$(setting dir) appends=$(setting appendonly)
    [ -n "$folder" ] || refuse 'it does not say whether it saves its keys'
    [ "$(field role) $(field connected_slaves) $(field cluster_enabled)" = 'master 0 0' ] || refuse 'it is a node of a cluster, or has replicas'
    cli info keyspace | grep -q '^db' || { echo empty; exit; }
    if [ "$appends" = yes ]; then
      [ "$(field aof_last_write_status)" = ok ] || refuse 'it cannot write its keys to disk'
    elif [ -n "$(setting save)" ]; then
      [ "$(field rdb_last_bgsave_status)" = ok ] || refuse 'it cannot write its keys to disk'
    else
      case $(field maxmemory_policy) in allkeys*) echo empty; exit ;; esac
      refuse 'it keeps its keys only in memory'
    fi
    if cli info commandstats | grep -qE '^cmdstat_config(\|set)?:'; then
      written=$({ sed -n 's/^ *appendonly  *//p' "$(field config_file)" 2> /dev/null
        printf '%s\n' "$words" | sed -n '/^--appendonly$/{n;p;}'; } | tr -d "\"' \r" | tail -1)
      [ "${written:-no}" = "$appends" ] ||
        refuse "it runs with appendonly $appends but starts with appendonly ${written:-no}, so it would not load its keys again"
    fi
    printf 'path\t%s\nanswered\npause\n' "$folder"
  # A save that is under way has older keys.
  flush: |
    await_save() { for second in $(seq 600); do [ "$(field rdb_bgsave_in_progress)" = 1 ] || return 0; sleep 1; done; exit 1; }
    [ "$(field aof_enabled) $(field aof_last_write_status)" != '1 ok' ] || exit 0
    await_save
    [ "$(field rdb_changes_since_last_save)" != 0 ] || exit 0
    cli bgsave | grep -q started && await_save && [ "$(field rdb_last_bgsave_status)" = ok ]
# Only persistent messages in durable queues are on disk, and a stop discards the others too.
- kind: rabbitmq
  survey: |
    hosts=$(rabbitmqctl -s list_vhosts name) &&
      queues=$(printf '%s\n' "$hosts" | while read -r host; do
        rabbitmqctl -s list_queues -p "$host" durable messages messages_persistent < /dev/null || exit
      done) || { printf 'obstacle\tit does not say whether it has messages only in memory\n'; exit; }
    printf '%s\n' "$queues" | while read -r durable all kept; do
      [ "${all:-0}" = 0 ] || [ "$durable $all" = "true ${kept:-$all}" ] || printf 'obstacle\tit has messages only in memory\n'
    done
    echo pause
- kind: mosquitto
  stop: it saves its messages only now and then
- kind: weaviate
  stop: its vector indexes can have gaps after a power cut
- kind: memcached
  cache: true
