product: zabbix
images: [zabbix/zabbix-server-mysql, zabbix/zabbix-server-pgsql, zabbix/zabbix-web-nginx-mysql, zabbix/zabbix-web-nginx-pgsql, zabbix/zabbix-web-apache-mysql, zabbix/zabbix-web-apache-pgsql, zabbix/zabbix-agent, zabbix/zabbix-agent2, zabbix/zabbix-proxy-sqlite3, zabbix/zabbix-proxy-mysql, zabbix/zabbix-appliance]
rules:
  - role: ready
    match:
      - 'server #0 started [main process]'
      - 'agent #0 started [main process]'
      - 'proxy #0 started [main process]'
  - match: 'does not match Zabbix database. Current database version'
    class: data-version
    object: dbversion
    meaning: Server or web page and the database are of different versions.
    fix: Use the same version for all Zabbix images; the server upgrades the database by itself, but never back.
    source: seen in public reports
  - match: 'table is empty (is this the Zabbix proxy database?)'
    class: database-not-prepared
    object: DB_SERVER_DBNAME
    meaning: The first start was interrupted before the database was filled.
    fix: Check that the server points to its own database and not to that of a proxy, and that the first import of the schema has finished.
    source: seen in public reports
  - match: 'server is not available. Waiting {} seconds...'
    class: connection-refused
    object: DB_SERVER_HOST
    meaning: Zabbix waits for its database.
    fix: Normal for a minute; if it persists, check DB_SERVER_HOST and the login.
    source: zabbix/zabbix-docker Dockerfiles/server-pgsql/alpine/docker-entrypoint.sh @66a0efd5
  - match: '**** Secret file "{file}" is not found'
    class: file-missing
    object: '{file}'
    meaning: A password file is not mounted.
    fix: Mount {file}, or set the variable without _FILE.
    source: zabbix/zabbix-docker Dockerfiles/server-pgsql/alpine/docker-entrypoint.sh @66a0efd5
  - match: 'Impossible to enable SSL support for Nginx. Certificates are missed'
    role: noise
    meaning: The page has no https of its own; fine behind a proxy.
