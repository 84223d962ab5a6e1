product: hasura
images: [hasura/graphql-engine, hasura/graphql-data-connector]
repository: https://github.com/hasura/graphql-engine
rules:
  - match: 'starting API server'
    role: ready
  - match: 'cannot continue due to inconsistent metadata'
    class: data-version
    meaning: The stored metadata refers to tables or remote schemas that do not exist; old versions exit on this error.
    fix: Start the remote schema first, and check that the database has the tables that the metadata names.
    versions: "<2"
    source: hasura/graphql-engine#2132
  - match: 'database default is not connected to hasura'
    class: setting-missing
    object: HASURA_GRAPHQL_METADATA_DATABASE_URL
    meaning: Migrations name a source that is not configured.
    fix: Mount the metadata as well and set the variable that it reads.
    source: hasura/graphql-engine#7538
  - match: 'failed making version api call'
    class: not-ready-yet
    object: '8080'
    meaning: The command-line tool called the server before it was ready.
    fix: Raise HASURA_GRAPHQL_MIGRATIONS_SERVER_TIMEOUT, and look at the database.
    source: hasura/graphql-engine#7463
  - match: 'Cannot use database previously used with a newer version of graphql-engine'
    class: data-version
    object: hdb_catalog
    meaning: The image is older than the catalog.
    fix: Use the newer image again. To go back, back up the database and run graphql-engine downgrade with the newer image first.
    source: seen in public reports
