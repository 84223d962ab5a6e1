product: hasura
images: [hasura/graphql-engine, hasura/graphql-data-connector]
ready:
  - 'starting API server'
refuses:
  - says: 'cannot continue due to inconsistent metadata'
    class: data-version
    means: The stored metadata names tables or remote schemas that are not there; old versions end with that.
    fix: Start the remote schema first, and check that the database has the tables that the metadata names.
    versions: "<2"
    source: hasura/graphql-engine#2132
  - says: 'database default is not connected to hasura'
    class: setting-missing
    object: HASURA_GRAPHQL_METADATA_DATABASE_URL
    means: Migrations name a source that is not configured.
    fix: Mount the metadata as well and set the variable that it reads.
    source: hasura/graphql-engine#7538
  - says: 'failed making version api call'
    class: not-ready-yet
    object: '8080'
    means: The command line tool calls before the server serves.
    fix: Raise HASURA_GRAPHQL_MIGRATIONS_SERVER_TIMEOUT, and look at the database.
    source: hasura/graphql-engine#7463
  - says: 'Cannot use database previously used with a newer version of graphql-engine'
    class: data-version
    object: hdb_catalog
    means: The image is older than the catalog.
    fix: Use the newer image again. To go back, back up the database and run graphql-engine downgrade with the newer image first.
    source: seen in public reports
