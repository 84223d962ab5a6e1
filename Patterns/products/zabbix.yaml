product: zabbix
images: [zabbix/zabbix-server-mysql, zabbix/zabbix-server-pgsql, zabbix/zabbix-web-nginx-mysql, zabbix/zabbix-web-nginx-pgsql, zabbix/zabbix-web-apache-mysql, zabbix/zabbix-web-apache-pgsql, zabbix/zabbix-agent, zabbix/zabbix-agent2, zabbix/zabbix-proxy-sqlite3, zabbix/zabbix-proxy-mysql, zabbix/zabbix-appliance]
repository: https://github.com/zabbix/zabbix-docker
rules:
  - role: ready
    match:
      - 'server #0 started [main process]'
      - 'agent #0 started [main process]'
      - 'proxy #0 started [main process]'
  - match: 'does not match Zabbix database. Current database version'
    class: data-version
    object: dbversion
    meaning: The version of the server or web interface does not match that of the database.
    fix: Use the same version for all Zabbix images. The server upgrades the database automatically, but never downgrades it.
    source: seen in public reports
    examples:
      match:
        - |
          zabbix-1  | The server does not match Zabbix database. Current database version (mandatory/optional): 07000000/07000000. Required mandatory version: 06000000.
          zabbix-1 exited with code 1
  - match: 'table is empty (is this the Zabbix proxy database?)'
    class: database-not-prepared
    object: DB_SERVER_DBNAME
    meaning: The first start was interrupted before the database was populated.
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
    meaning: The web interface does not serve HTTPS itself, which is fine behind a proxy.
