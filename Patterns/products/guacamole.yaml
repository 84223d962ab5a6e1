product: guacamole
images: [guacamole/guacamole, guacamole/guacd]
rules:
  - role: ready
    match:
      - 'Server startup in'
      - 'Listening on host {}, port 4822'
  - class: database-not-prepared
    match:
      - 'relation "guacamole_{table}" does not exist'
      - "guacamole_{table}' doesn't exist"
    object: 'guacamole_{table}'
    meaning: The Guacamole tables were never created in the database.
    fix: 'Check that it points to the right database. For an empty one, write the tables with `docker run --rm guacamole/guacamole /opt/guacamole/bin/initdb.sh --postgresql > initdb.sql` (or --mysql) and load that file. It creates the administrator guacadmin with the password guacadmin: change that at once.'
    source: boschkundendienst/guacamole-docker-compose#125
  - match: 'Creation of WebSocket tunnel to guacd failed: {cause}'
    class: connection-refused
    object: GUACD_HOSTNAME
    meaning: The web application cannot reach guacd.
    fix: Run guacamole/guacd on the same network, and set GUACD_HOSTNAME to its service name and GUACD_PORT to 4822.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/tunnel/websocket/tomcat/GuacamoleWebSocketTunnelServlet.java @5be18be1
  - match: 'The "{name}" authentication provider has encountered an internal error which will halt the authentication process.'
    class: connection-refused
    object: '{name}'
    meaning: The authentication database or directory cannot be queried; the following lines say why.
    fix: Check its host name, password and tables.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/extension/AuthenticationProviderFacade.java @5be18be1
  - match: 'The Guacamole Docker container needs at least one authentication mechanism in'
    class: setting-missing
    object: POSTGRESQL_DATABASE, MYSQL_DATABASE
    meaning: No database or other authentication source is configured.
    fix: Set the variables of one database, such as POSTGRESQL_DATABASE (POSTGRES_DATABASE in old versions), with host name, user and password.
    source: guacamole start.sh of the versions before 1.6
  - match: 'Missing GUACD_HOSTNAME or "guacd" link'
    class: setting-missing
    object: GUACD_HOSTNAME
    meaning: The address of guacd is not given.
    fix: Set GUACD_HOSTNAME to the service name of guacd.
    source: JoelJ/docker-compose-guacamole#3
  - match: 'Extension "{name}" could not be loaded: {cause}'
    class: module-missing
    object: '{name}'
    meaning: An extension does not match this version of the program.
    fix: Use the extension of the same version as the image.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/extension/ExtensionModule.java @5be18be1
  - match: 'Unable to read guacamole.properties: {cause}'
    class: path-not-permitted
    object: guacamole.properties
    meaning: The settings file cannot be read.
    fix: Correct what the rest of the line names. The file may hold passwords, so do not make it readable for everybody.
    source: apache/guacamole-client guacamole/src/main/java/org/apache/guacamole/GuacamoleServletContextListener.java @5be18be1
  - match: 'Unable to bind socket to any addresses.'
    class: port-taken
    meaning: guacd cannot listen on its port.
    fix: Free the port; guacd listens on 4822.
    source: apache/guacamole-server src/guacd/daemon.c
  - match: 'environment variable has been deprecated in favor of'
    role: noise
    meaning: The old name still works.
