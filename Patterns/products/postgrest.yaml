product: postgrest
images: [postgrest/postgrest, supabase/postgrest]
repository: https://github.com/PostgREST/postgrest
rules:
  - role: ready
    match:
      - 'API server listening on'
      - 'Schema cache loaded'
  - class: connection-refused
    match:
      - 'Failed to establish a connection. {cause}'
      - 'Failed to query the PostgreSQL version. {cause}'
    object: PGRST_DB_URI
    meaning: The database cannot be reached or refuses the login.
    fix: Use the service name in PGRST_DB_URI, and percent-encode special characters of the password.
    source: PostgREST/postgrest src/library/PostgREST/Logger.hs @48346789
  - match: 'Failed to load the schema cache using {cause}'
    class: database-not-prepared
    object: PGRST_DB_SCHEMAS
    meaning: A schema or role that is named in the settings is not in the database, or may not be read.
    fix: Create the schemas of PGRST_DB_SCHEMAS and the role of PGRST_DB_ANON_ROLE before it starts.
    source: PostgREST/postgrest src/library/PostgREST/Logger.hs @48346789
  - match: 'Cannot run in this PostgreSQL version ({version}), PostgREST needs at least {needed}'
    class: data-version
    object: PostgreSQL
    meaning: The database is too old for it.
    fix: Use an older PostgREST, or upgrade PostgreSQL by dump and restore.
    source: PostgREST/postgrest src/library/PostgREST/Logger.hs @48346789; PostgreSQL manual, Upgrading a PostgreSQL Cluster
  - match: 'The JWT secret must be at least 32 characters long.'
    class: setting-invalid
    object: PGRST_JWT_SECRET
    meaning: The secret is too short.
    fix: Set PGRST_JWT_SECRET to 32 characters or more, the same as the program that signs the tokens.
    source: PostgREST/postgrest src/library/PostgREST/Config.hs @48346789
  - match: 'Server lacks JWT secret'
    class: setting-missing
    object: PGRST_JWT_SECRET
    meaning: A client sends a token, but the server has nothing to check it with.
    fix: Set PGRST_JWT_SECRET.
    source: PostgREST/postgrest src/library/PostgREST/Error.hs @48346789
  - match: 'Error in config {cause}'
    class: setting-invalid
    meaning: A setting has an invalid value.
    fix: Correct what the line names.
    source: PostgREST/postgrest src/library/PostgREST/Config.hs @48346789
  - match: 'Malformed proxy uri, a correct example: https://example.com:8443/basePath'
    class: setting-invalid
    object: PGRST_OPENAPI_SERVER_PROXY_URI
    meaning: The public URL cannot be parsed.
    fix: 'Write it with https:// in front.'
    source: PostgREST/postgrest src/library/PostgREST/Config.hs @48346789
  - match: 'in the schema cache'
    role: noise
    meaning: "The answer to a client that asks for a table or function that is not there; after changes of the schema run NOTIFY pgrst, 'reload schema'."
