product: temporal
images: [temporalio/auto-setup, temporalio/server, temporalio/ui]
ready:
  - 'Temporal server started.'
  - 'Default namespace {} registration complete.'
refuses:
  - says: 'POSTGRES_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: POSTGRES_SEEDS
    means: The host of PostgreSQL is not given.
    fix: Set POSTGRES_SEEDS to the service name.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - says: 'MYSQL_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: MYSQL_SEEDS
    means: The host of MySQL is not given.
    fix: Set MYSQL_SEEDS.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - says: 'CASSANDRA_SEEDS env must be set if DB is {db}.'
    class: setting-missing
    object: DB
    means: Without DB the image takes Cassandra.
    fix: Set DB to postgres12 or mysql8, or give CASSANDRA_SEEDS.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - says: "Unsupported driver specified: 'DB={db}'."
    class: setting-invalid
    object: DB
    means: The old names postgresql and mysql were removed.
    fix: Use postgres12 or mysql8.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - says: 'Waiting for PostgreSQL to startup.'
    class: connection-refused
    object: POSTGRES_SEEDS
    means: 'It is a fault when it repeats for ever: wrong host or DB_PORT, whose default is 3306.'
    fix: Set DB_PORT to 5432.
    source: temporalio/docker-builds docker/auto-setup.sh @d0ab85e
  - says: 'sql schema version compatibility check failed: {cause}'
    class: data-version
    object: temporal schema
    means: The schema is older than the server.
    fix: Run the schema tool of that version, or auto-setup once.
    source: temporalio/temporal temporal/fx.go @6805caea59
  - says: 'version mismatch for keyspace/database: "{name}". Expected version: {expected} cannot be greater than Actual version: {actual}'
    class: data-version
    object: '{name}'
    means: The schema must be upgraded first.
    fix: Run temporal-sql-tool update-schema.
    source: temporalio/temporal common/persistence/schema/version.go @6805caea59
  - says: 'Unable to load configuration: {cause}'
    class: setting-invalid
    object: config
    means: The configuration file cannot be read.
    fix: Correct the template or the variables.
    source: temporalio/temporal cmd/server/main.go @6805caea59
  - says: 'Unable to create server. Error: {cause}'
    class: setting-invalid
    means: The server's parts could not be made; the text names the reason.
    fix: Do what the rest of the line says; mostly the database does not answer.
    source: temporalio/temporal cmd/server/main.go @6805caea59
harmless:
  - says: 'TEMPORAL_ADDRESS is not set, setting it to'
    why: Normal.
