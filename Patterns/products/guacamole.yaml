product: guacamole
images: [guacamole/guacamole, guacamole/guacd]
ready:
  - 'Server startup in'
  - 'Listening on host {}, port 4822'
refuses:
  - says:
      - 'relation "guacamole_{table}" does not exist'
      - "guacamole_{table}' doesn't exist"
    class: database-not-prepared
    object: 'guacamole_{table}'
    means: The tables of Guacamole were never made in the database.
    fix: 'Check that it points to the right database. For an empty one, write the tables with `docker run --rm guacamole/guacamole /opt/guacamole/bin/initdb.sh --postgresql > initdb.sql` (or --mysql) and load that file. It creates the administrator guacadmin with the password guacadmin: change that at once.'
    source: boschkundendienst/guacamole-docker-compose#125
  - says: 'Creation of WebSocket tunnel to guacd failed: {cause}'
    class: connection-refused
    object: GUACD_HOSTNAME
    means: The web application cannot reach guacd.
    fix: Run guacamole/guacd on the same network, and set GUACD_HOSTNAME to its service name and GUACD_PORT to 4822.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/tunnel/websocket/tomcat/GuacamoleWebSocketTunnelServlet.java @5be18be1
  - says: 'The "{name}" authentication provider has encountered an internal error which will halt the authentication process.'
    class: connection-refused
    object: '{name}'
    means: The database or directory for the logins cannot be asked; the lines after it say why.
    fix: Check its host name, password and tables.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/extension/AuthenticationProviderFacade.java @5be18be1
  - says: 'The Guacamole Docker container needs at least one authentication mechanism in'
    class: setting-missing
    object: POSTGRESQL_DATABASE, MYSQL_DATABASE
    means: No database or other source of logins is configured.
    fix: Set the variables of one database, such as POSTGRESQL_DATABASE (POSTGRES_DATABASE in old versions), with host name, user and password.
    source: guacamole start.sh of the versions before 1.6
  - says: 'Missing GUACD_HOSTNAME or "guacd" link'
    class: setting-missing
    object: GUACD_HOSTNAME
    means: The address of guacd is not given.
    fix: Set GUACD_HOSTNAME to the service name of guacd.
    source: JoelJ/docker-compose-guacamole#3
  - says: 'Extension "{name}" could not be loaded: {cause}'
    class: module-missing
    object: '{name}'
    means: An extension does not fit this version of the program.
    fix: Use the extension of the same version as the image.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/extension/ExtensionModule.java @5be18be1
  - says: 'Unable to read guacamole.properties: {cause}'
    class: path-not-permitted
    object: guacamole.properties
    means: The file of the settings cannot be read.
    fix: Correct what the rest of the line names. The file may hold passwords, so do not make it readable for everybody.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/GuacamoleServletContextListener.java @5be18be1
  - says: 'Unable to bind socket to any addresses.'
    class: port-taken
    means: guacd cannot listen on its port.
    fix: Free the port; guacd listens on 4822.
    source: apache/guacamole-server src/guacd/daemon.c
harmless:
  - says: 'environment variable has been deprecated in favor of'
    why: The old name still works.
