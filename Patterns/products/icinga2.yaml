product: icinga2
images: [icinga/icinga2, jordan/icinga2]
repository: https://github.com/Icinga/icinga2
data:
  - {path: /data}
rules:
  - role: ready
    match:
      - 'Started new listener on'
      - 'Activated all objects.'
  - match: "Cannot connect to Redis server ('{address}'): {cause}"
    class: connection-refused
    object: '{address}'
    meaning: Icinga DB's Redis does not answer.
    fix: Start icingadb-redis, and set host and port of object IcingaDB to its service name and 6380.
    source: Icinga/icinga2 lib/icingadb/redisconnection.cpp @81f7bce3
  - match: 'Exception during redis query. Verify that Redis is operational.'
    class: connection-refused
    object: icingadb-redis
    meaning: The connection to Icinga DB's Redis was lost at runtime.
    fix: Check that icingadb-redis runs and has memory.
    source: Icinga/icinga2 lib/icingadb/icingadb.cpp @81f7bce3
  - match: "Schema version '{found}' does not match the required version '{needed}'"
    class: data-version
    object: '{needed}'
    meaning: The tables of the IDO database are of an older version.
    fix: 'Back up the database, then load the upgrade files up to {needed} one after the other.'
    source: Icinga/icinga2 lib/db_ido_mysql/idomysqlconnection.cpp @81f7bce3
  - match: 'Exception during database operation: Verify that your database is operational!'
    class: connection-refused
    object: IdoMysqlConnection
    meaning: The IDO database does not answer.
    fix: Check host, user and password of the object IdoMysqlConnection.
    source: Icinga/icinga2 lib/db_ido_mysql/idomysqlconnection.cpp @81f7bce3
  - match: "Cannot get certificate from cert path: '{file}'"
    class: tls
    object: '{file}'
    meaning: The certificate of this node is missing or cannot be read.
    fix: 'Mount the /data volume that holds the certificate, keep the host name, and check that the file is readable. Run the node setup only for a new node: it rewrites the zone and API settings.'
    source: Icinga/icinga2 lib/remote/apilistener.cpp @81f7bce3
  - match: "Cannot bind TCP socket for host '{host}' on port '{port}': {cause}"
    class: port-taken
    object: '{port}'
    meaning: The port of the API cannot be opened.
    fix: Free it, or run only one Icinga in this network namespace.
    source: Icinga/icinga2 lib/remote/apilistener.cpp @81f7bce3
