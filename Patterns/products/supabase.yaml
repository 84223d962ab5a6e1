product: supabase
images: [supabase/postgres, supabase/gotrue, postgrest/postgrest, supabase/realtime, supabase/storage-api, supabase/studio, supabase/edge-runtime]
rules:
  - match: 'GoTrue API started on:'
    role: ready
  - match: 'Started Successfully'
    role: ready
    any-program: true
  - match: '(invalid_schema_name) no schema has been selected to create in'
    class: database-not-prepared
    object: _analytics
    meaning: The scripts that prepare the database did not run; they only run on an empty data folder.
    fix: 'Back up docker/volumes first, and leave db/data and storage in place: they hold your data. Take the other files in that folder from the same release; its scripts create the schemas at the first start of the database.'
    source: supabase/supabase#16442
    examples:
      match:
        - |
          supabase-1  | ** (Postgrex.Error) ERROR 3F000 (invalid_schema_name) no schema has been selected to create in
          supabase-1 exited with code 1
  - match: 'database "_supabase" does not exist'
    class: database-not-prepared
    object: _supabase
    meaning: 'The compose file is newer than the data: this release keeps its logs in a database of their own.'
    fix: 'Create it as supabase_admin: CREATE DATABASE _supabase; then in it CREATE SCHEMA _analytics;'
    source: supabase/supabase#30834
  - match: 'running db migrations: {cause}'
    class: database-not-prepared
    object: auth schema
    meaning: The auth service could not migrate its schema, for example because the database image's init scripts did not run.
    fix: Read the reason in the line, and check that the scripts in docker/volumes/db are mounted; they run only at the first start of the database.
    source: supabase/auth cmd/migrate_cmd.go @bc32168e
  - match: 'checking database connection: {cause}'
    class: connection-refused
    object: db
    meaning: The database does not answer or refuses supabase_auth_admin.
    fix: Wait for the db service; POSTGRES_PASSWORD must be the one that the volume was initialized with.
    source: supabase/auth cmd/migrate_cmd.go @bc32168e
    examples:
      match:
        - |
          supabase-1  | checking database connection: connection refused
          supabase-1 exited with code 1
  - match: 'Failed to load configuration: {cause}'
    class: setting-missing
    meaning: A required variable of the auth service is missing; the text names it.
    fix: Compare .env with the example.
    source: supabase/auth cmd/root_cmd.go @bc32168e
  - match: 'error opening database: {cause}'
    class: setting-invalid
    object: GOTRUE_DB_DATABASE_URL
    meaning: The database URL is invalid.
    fix: Percent-encode special characters of the password, or use only letters and digits.
    source: supabase/auth cmd/serve_cmd.go @bc32168e
  - match: 'The JWT secret must be at least 32 characters long.'
    class: setting-invalid
    object: JWT_SECRET
    meaning: The secret is too short for PostgREST.
    fix: Use 32 characters or more, and generate a new ANON_KEY and SERVICE_ROLE_KEY with it.
    source: PostgREST/postgrest src/library/PostgREST/Config.hs @devel
    examples:
      match:
        - |
          supabase-1  | The JWT secret must be at least 32 characters long.
          supabase-1 exited with code 1
  - match: 'Failed to establish a connection.{cause}'
    class: connection-refused
    object: PGRST_DB_URI
    meaning: PostgREST cannot reach the database or is refused by it, and will retry.
    fix: Check the password of the role authenticator.
    source: PostgREST/postgrest src/library/PostgREST/Logger.hs @devel
  - match: 'APP_NAME not available'
    class: setting-missing
    object: APP_NAME
    meaning: The realtime service lacks a variable.
    fix: Set APP_NAME to realtime.
    source: supabase/realtime config/runtime.exs @833cf36c
  - match: 'could not find an appropriate entrypoint'
    class: file-missing
    object: /home/deno/functions/main
    meaning: The functions folder is empty or not mounted.
    fix: Mount volumes/functions from the example, including main/index.ts.
    source: supabase/edge-runtime crates/base/src/runtime/mod.rs @v1.74.0
    examples:
      match:
        - |
          supabase-1  | could not find an appropriate entrypoint
  - match: 'Schema cache loaded in {} milliseconds'
    role: noise
    meaning: Normal.
