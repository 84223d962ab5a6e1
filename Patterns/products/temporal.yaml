product: temporal
images: [temporalio/auto-setup, temporalio/server, temporalio/ui]
repository: https://github.com/temporalio/temporal
rules:
  - role: ready
    match:
      - 'Temporal server started.'
      - 'Default namespace {} registration complete.'
  - match: 'POSTGRES_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: POSTGRES_SEEDS
    meaning: The PostgreSQL host is not set.
    fix: Set POSTGRES_SEEDS to the service name.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'MYSQL_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: MYSQL_SEEDS
    meaning: The MySQL host is not set.
    fix: Set MYSQL_SEEDS.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'CASSANDRA_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: DB
    meaning: If DB is not set, the image defaults to Cassandra.
    fix: Set DB to postgres12 or mysql8, or set CASSANDRA_SEEDS.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
    examples:
      match:
        - |
          temporal-1  | CASSANDRA_SEEDS env must be set if DB is cassandra.
          temporal-1 exited with code 1
  - match: "Unsupported driver specified: 'DB={db}'."
    class: setting-invalid
    object: DB
    meaning: The old names postgresql and mysql were removed.
    fix: Use postgres12 or mysql8.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'Waiting for PostgreSQL to startup.'
    class: connection-refused
    object: POSTGRES_SEEDS
    meaning: 'Temporal is waiting for its database. If it keeps waiting, the host or DB_PORT (default 3306) is wrong.'
    fix: Set DB_PORT to 5432.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'sql schema version compatibility check failed: {cause}'
    class: data-version
    object: temporal schema
    meaning: The schema is older than the server.
    fix: Back up the database first. Run the schema tool of that version, or auto-setup once.
    source: temporalio/temporal temporal/fx.go @6805caea59
    examples:
      match:
        - |
          temporal-1  | sql schema version compatibility check failed: version mismatch for keyspace/database: "temporal"
          temporal-1 exited with code 1
  - match: 'version mismatch for keyspace/database: "{name}". Expected version: {expected} cannot be greater than Actual version: {actual}'
    class: data-version
    object: '{name}'
    meaning: The schema must be upgraded first.
    fix: Back up the database, and run temporal-sql-tool update-schema.
    source: temporalio/temporal common/persistence/schema/version.go @6805caea59
  - match: 'Unable to load configuration: {cause}'
    class: setting-invalid
    object: config
    meaning: The configuration file cannot be read.
    fix: Correct the template or the variables.
    source: temporalio/temporal cmd/server/main.go @6805caea59
  - match: 'Unable to create server. Error: {cause}'
    class: setting-invalid
    meaning: The server's components could not be created; the message gives the reason.
    fix: Do what the rest of the line says; usually the database does not answer.
    source: temporalio/temporal cmd/server/main.go @6805caea59
  - match: 'TEMPORAL_ADDRESS is not set, setting it to'
    role: noise
    meaning: Normal.
