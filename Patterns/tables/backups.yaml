# How to back up a data store before new code or a migration runs against it, and how to restore it.
#
# variables  identify a custom image of the server
#
# These scripts run in the server's container, each after `login`.
# manual     prints a backup; users see this command, so with `login` it must fit in one line of 1,000 bytes
# client     reads SQL from its standard input
# dump       prints the backup
# accounts   prints the users and roles
# survey     prints `bytes`, a tab and the size; and `obstacle`, a tab and a reason if no restore can work
# count      prints `table`, a tab and a name for each table, then `listed`, and then `rows`, a tab, a name, a tab and a
#            number for those that it can count within $seconds. Its queries must leave no error in the server's log.
#
# restore    the main part of the restore script, which runs on the host. It may use $dump, $accounts, $stamp, and the
#            functions sql, print_dump, is_whole, stop_clients and fail. However it ends, the present data must survive.
#
# `fix --apply` makes a backup only if the row has `restore` and what it needs.
- kind: postgres
  variables: [PG_MAJOR]
  extension: sql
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
  client: $sql
  # The first line names the databases in hexadecimal, which needs no quoting. An unused `postgres` is left out.
  dump: |
    [ "$($sql -d postgres -c "select exists (select from pg_class where oid >= 16384)" 2>/dev/null)" != f ] ||
      own="$own and datname <> 'postgres'"
    $sql -c "select '-- databases: ' || coalesce(string_agg(encode(convert_to(datname, 'UTF8'), 'hex'), ','), '') $own" || exit
    ids=$($sql -c "select oid $own") || exit
    for id in $ids; do
      PGDATABASE=$($sql -c "select datname from pg_database where oid = $id") pg_dump -w --create || exit
    done
    echo '-- end of the dump'
  accounts: pg_dumpall -w --roles-only -l template1
  survey: |
    ids=$($sql -c "select oid $own and has_database_privilege(oid, 'connect')") || exit
    $sql -c "select E'bytes\t' || coalesce(sum(pg_database_size(oid)), 0) $own and has_database_privilege(oid, 'connect')" \
      -c "select E'obstacle\tthe account ' || current_user || ' is no superuser' where current_setting('is_superuser') = 'off'"
    for id in $ids; do
      PGDATABASE=$($sql -c "select datname from pg_database where oid = $id") psql -XAtqw -c "
        select E'obstacle\tthe extension ' || extname || ' needs its own restore procedure'
        from pg_extension where extname in ('timescaledb', 'citus')" || exit
    done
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
  restore: |
    list=$(sed -n '1s/^-- databases: \([0-9a-f,]*\)$/\1/p' "$dump")
    [ -n "$list" ] || fail "The server had no database with any table when the backup was made. Nothing was changed."
    names="(select name, ('before_restore_${stamp}_' || name)::name as former
      from (select convert_from(decode(hex, 'hex'), 'UTF8') as name from unnest(string_to_array('$list', ',')) hex) n) names"
    exists() { echo "$1 in (select datname from pg_database)"; }
    absent=$(echo "select string_agg(md5(name), ',') from $names where not $(exists name)" | sql) ||
      fail "The server does not answer. Nothing was changed."

    # Renames all of the databases or none. Their sessions have to end for that.
    rename() {
      sql <<END
    do \$\$ declare one record; begin
      for one in select * from $names where $(exists "$1") loop
        perform pg_terminate_backend(pid) from pg_stat_activity where datname = one.$1;
        execute format('alter database %I rename to %I', one.$1, one.$2);
      end loop;
    end \$\$
    END
    }
    # Drops only what this script has begun to create: a database whose present data is set aside, or that was absent.
    drop_incomplete() {
      sql > /dev/null <<END
    select format('select pg_terminate_backend(pid) from pg_stat_activity where datname = %L', name),
      format('drop database %I', name)
    from $names where $(exists name) and ($(exists former) or strpos('$absent', md5(name)) > 0) \gexec
    END
    }
    put_back() {
      trap '' HUP INT TERM
      drop_incomplete && rename former name ||
        fail "The restore failed. Your data is unharmed in the databases before_restore_${stamp}_*; rename them back."
      [ -z "$created" ] || echo "$created" | sed 's/^CREATE/DROP/' | sql
      fail "The restore failed, and the databases are as they were before."
    }
    # The last statement shows that the server has received the whole dump.
    load() { [ "$({ LC_ALL=C sed "$1" "$dump" && echo "select 'whole';"; } | sql | tail -n 1)" = whole ]; }

    # Roles that exist keep their present passwords and rights.
    roles=$(echo "select 'exists ' || quote_ident(rolname) from pg_roles" | sql | awk '
      FILENAME != file { exists[substr($0, 8)]; next }
      /^CREATE ROLE / { name = substr($0, 13, length($0) - 13); if (!(name in exists)) { missing[name]; print }; next }
      { for (name in missing) if (index($0, "ALTER ROLE " name " ") == 1 || /^GRANT / && (index($0, "GRANT " name " TO ") == 1 ||
          index($0, " TO " name " ") || index($0, " TO " name ";"))) { print; break } }' file="$accounts" - "$accounts")
    created=
    stop_clients
    trap put_back HUP INT TERM
    if [ -n "$roles" ]; then
      printf '%s\n' "$roles" | sql --single-transaction -f - || fail "The missing roles cannot be created. Nothing was changed."
      created=$(printf '%s\n' "$roles" | grep '^CREATE ROLE ')
    fi
    echo "The present databases are renamed to before_restore_${stamp}_*."
    rename name former || rename name former || put_back
    if ! load ''; then
      # pg_dump empties the search path, in which a function of an index or a generated column may look for another.
      echo "Trying again with the schema public in the search path."
      drop_incomplete && load "/^\\\\connect /,/^SELECT pg_catalog.set_config('search_path'/ s/'search_path', ''/'search_path', 'public'/" ||
        put_back
    fi
    trap - HUP INT TERM
    [ -z "$created" ] || echo "$created" | sed 's/^CREATE ROLE \(.*\);/Created the missing role \1./'
    echo "Restored. What was written since the backup is still in before_restore_${stamp}_*; drop those when you no longer need them."
- kind: mysql
  variables: [MARIADB_VERSION, MYSQL_MAJOR]
  extension: sql
  login: >-
    value() { for name in "MARIADB_$1" "MYSQL_$1"; do printenv "$name" || cat "$(printenv "${name}_FILE")" 2>/dev/null && return; done; };
    client=$(command -v mariadb || echo mysql); export MYSQL_PWD="$(value ROOT_PASSWORD)"; account="-hlocalhost -uroot";
    [ -z "$(value USER)" ] || { [ -n "$MYSQL_PWD$(value ALLOW_EMPTY_PASSWORD)$(value ALLOW_EMPTY_ROOT_PASSWORD)" ] &&
    $client $account -e "do 1" 2>/dev/null; } || { account="-hlocalhost -u$(value USER)"; MYSQL_PWD=$(value PASSWORD); };
    sql="$client $account -NBr --default-character-set=utf8mb4 --max-allowed-packet=1G";
    own="not regexp '^(mysql|sys|(information|performance)_schema|restore_trial_.*|#.*)$'";
  manual: $(command -v mariadb-dump || echo mysqldump) $account --single-transaction --no-tablespaces --routines --events -A
  client: $sql
  # MySQL refuses to restore a dump that contains its own transaction ids (GTIDs); MariaDB lacks that option. A view of a
  # missing table cannot be dumped. Triggers and events come last, since they must not run in the trial of a restore.
  dump: |
    dump="$(command -v mariadb-dump || echo mysqldump) $account --max-allowed-packet=1G --single-transaction --no-tablespaces --hex-blob"
    if $dump --help | grep -q set-gtid-purged; then dump="$dump --set-gtid-purged=OFF"; fi
    names=$($sql -e "select schema_name from information_schema.schemata where schema_name $own") || exit
    views=$($sql -e "select concat('--ignore-table=', table_schema, '.', table_name) from information_schema.tables
      where table_schema $own and table_type = 'VIEW' and (table_comment like '%invalid%'
        or (table_schema, table_name) not in (select table_schema, table_name from information_schema.columns))") || exit
    dump() (
      set -f -- "$@"
      IFS='
    '
      set -- "$@" $views --databases -- $names
      unset IFS
      $dump "$@"
    )
    if [ -n "$names" ]; then
      dump --skip-triggers --routines --add-drop-database || exit
      echo '-- triggers and events'
      dump --no-data --no-create-db --no-create-info --events || exit
    fi
    echo '-- end of the dump'
  # Each line ends with its account in hexadecimal. MariaDB lists a role as a user without a host. A server that
  # resolves no host names ignores the accounts that have one, and answers that they do not exist.
  accounts: |
    echo '-- accounts'
    $sql -e 'set print_identified_with_as_hex = on' 2>/dev/null && hex='set print_identified_with_as_hex = on;'
    list=$($sql -e "select hex(concat(user, '@', host)), concat(quote(user), if(host = '', '', concat('@', quote(host))))
      from mysql.user where user not regexp '^(mysql|mariadb)[.]' and user <> 'PUBLIC'") || exit
    for part in 'create user' 'grants for'; do
      printf '%s\n' "$list" | while read -r id name; do
        case $part$name in
          create*\'@\'* | grants*) lines=$($sql -e "$hex show $part $name" 2>&1) ;;
          *) lines="CREATE ROLE $name" ;;
        esac || case $lines in
          *'ERROR 1133'* | *'ERROR 1141'* | *'ERROR 1396'*) continue ;;
          *) echo "$lines" >&2; exit 1 ;;
        esac
        printf '%s\n' "$lines" | sed "s/\$/; -- account $id;/"
      done || exit
    done
  survey: |
    $sql -e "select 'bytes', coalesce(sum(data_length), 0) from information_schema.tables where table_schema $own" || exit
    $sql -e 'show grants' | grep -Eq '^GRANT (ALL PRIVILEGES|.*SUPER.*) ON \*\.\*' ||
      $sql -e "select 'obstacle', concat('the account ', substring_index(current_user(), '@', 1), ' is no administrator')"
  # MariaDB and MySQL name the time limit differently; --force goes on after the one that is unknown.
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
  # These servers cannot rename a database. So the dump is tried under other names, and the present data is saved.
  restore: |
    # The last statement shows that the server has received the whole dump. An error's statement is left out, since it holds data.
    load() {
      result=$({ LC_ALL=C sed "$2" "$1" && echo "select 'whole';"; } | sql --binary-mode 2>&1 | grep -aiE '^(whole$|error)')
      [ "$result" = whole ] || { echo "$result" >&2; false; }
    }
    drop_trial() {
      echo "select concat('drop database \`', replace(schema_name, '\`', '\`\`'), '\`;') from information_schema.schemata
        where schema_name regexp '^restore_trial_'" | sql | { echo 'set foreign_key_checks = 0;'; cat; } | sql
    }
    end_trial() { drop_trial; fail "The server cannot load this dump. Nothing was changed."; }
    put_back() {
      trap '' HUP INT TERM
      load "$present" '' || fail "The restore failed. Your data from just before it is in $PWD/$present."
      fail "The restore failed, and the databases are as they were before."
    }

    echo "Trying the dump in the temporary databases restore_trial_*."
    trap end_trial HUP INT TERM
    load "$dump" '/^-- triggers and events$/q
      /^\/\*!40000 DROP DATABASE /s/`/`restore_trial_/
      /^CREATE DATABASE /s/`/`restore_trial_/
      /^ALTER DATABASE /s/`/`restore_trial_/
      /^USE /s/`/`restore_trial_/' || end_trial
    drop_trial
    trap - HUP INT TERM

    stop_clients
    present=before-restore-$stamp.sql
    print_dump > "$present" && is_whole "$present" || { rm -f "$present"; fail "The present data cannot be saved. Nothing was changed."; }
    echo "Saved the present data as $PWD/$present."
    # Accounts that exist keep their present passwords and rights.
    existing=$(echo "select concat('-- account ', hex(concat(user, '@', host)), ';') from mysql.user" | sql) &&
      missing=$(grep -F -e '-- account ' "$accounts" | grep -vF -e "$existing" | sed 's/ -- account [0-9A-F]*;$//') &&
      printf '%s\n' "$missing" | sql || fail "The missing accounts cannot be created. No data was changed."
    trap put_back HUP INT TERM
    load "$dump" '' || put_back
    trap - HUP INT TERM
    printf '%s\n' "$missing" | sed -nE 's/^CREATE (USER|ROLE) ([^ ;]*).*/Created the missing account \2./p'
    echo "Restored. What was written since the backup is still in $PWD/$present."
- kind: mongodb
  extension: archive
  manual: >-
    mongodump --archive ${MONGO_INITDB_ROOT_USERNAME:+-u "$MONGO_INITDB_ROOT_USERNAME" -p "$MONGO_INITDB_ROOT_PASSWORD"}
