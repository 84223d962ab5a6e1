product: temporal
images: [temporalio/auto-setup, temporalio/server, temporalio/ui]
rules:
  - role: ready
    match:
      - 'Temporal server started.'
      - 'Default namespace {} registration complete.'
  - match: 'POSTGRES_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: POSTGRES_SEEDS
    meaning: The host of PostgreSQL is not given.
    fix: Set POSTGRES_SEEDS to the service name.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'MYSQL_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: MYSQL_SEEDS
    meaning: The host of MySQL is not given.
    fix: Set MYSQL_SEEDS.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'CASSANDRA_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: DB
    meaning: Without DB the image takes Cassandra.
    fix: Set DB to postgres12 or mysql8, or give CASSANDRA_SEEDS.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: "Unsupported driver specified: 'DB={db}'."
    class: setting-invalid
    object: DB
    meaning: The old names postgresql and mysql were removed.
    fix: Use postgres12 or mysql8.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'Waiting for PostgreSQL to startup.'
    class: connection-refused
    object: POSTGRES_SEEDS
    meaning: 'Temporal waits for its database. If that never ends, the host is wrong, or DB_PORT, whose default is 3306.'
    fix: Set DB_PORT to 5432.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - match: 'sql schema version compatibility check failed: {cause}'
    class: data-version
    object: temporal schema
    meaning: The schema is older than the server.
    fix: Run the schema tool of that version, or auto-setup once.
    source: temporalio/temporal temporal/fx.go @6805caea59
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
    meaning: The server's parts could not be made; the text names the reason.
    fix: Do what the rest of the line says; usually the database does not answer.
    source: temporalio/temporal cmd/server/main.go @6805caea59
  - match: 'TEMPORAL_ADDRESS is not set, setting it to'
    role: noise
    meaning: Normal.
