product: supabase
images: [supabase/postgres, supabase/gotrue, postgrest/postgrest, supabase/realtime, supabase/storage-api, supabase/studio, supabase/edge-runtime]
ready:
  - 'GoTrue API started on:'
  - 'Started Successfully'
refuses:
  - says: '(invalid_schema_name) no schema has been selected to create in'
    class: database-not-prepared
    object: _analytics
    means: The scripts that prepare the database did not run; they only run on an empty data folder.
    fix: Take the whole folder docker/volumes of the same release; its scripts create the schemas at the first start of the database.
    source: supabase/supabase#16442
  - says: 'database "_supabase" does not exist'
    class: database-not-prepared
    object: _supabase
    means: 'The compose file is newer than the data: this release keeps its logs in a database of their own.'
    fix: 'Create it as supabase_admin: CREATE DATABASE _supabase; then in it CREATE SCHEMA _analytics;'
    source: supabase/supabase#30834
  - says: 'running db migrations: {cause}'
    class: database-not-prepared
    object: auth schema
    means: The auth service could not change its schema, as when the first scripts of the database image did not run.
    fix: Read the reason in the line, and check that the scripts in docker/volumes/db are mounted; they run only at the first start of the database.
    source: supabase/auth cmd/migrate_cmd.go @bc32168e
  - says: 'checking database connection: {cause}'
    class: connection-refused
    object: db
    means: The database does not answer or refuses supabase_auth_admin.
    fix: Wait for the db service; POSTGRES_PASSWORD must be the one with which the volume was made.
    source: supabase/auth cmd/migrate_cmd.go @bc32168e
  - says: 'Failed to load configuration: {cause}'
    class: setting-missing
    means: A required variable of the auth service is missing; the text names it.
    fix: Compare .env with the example.
    source: supabase/auth cmd/root_cmd.go @bc32168e
  - says: 'error opening database: {cause}'
    class: setting-invalid
    object: GOTRUE_DB_DATABASE_URL
    means: The address cannot be used.
    fix: Percent-encode special characters of the password, or use only letters and digits.
    source: supabase/auth cmd/serve_cmd.go @bc32168e
  - says: 'The JWT secret must be at least 32 characters long.'
    class: setting-invalid
    object: JWT_SECRET
    means: The secret is too short for PostgREST.
    fix: Use 32 characters or more, and make new ANON_KEY and SERVICE_ROLE_KEY with it.
    source: PostgREST/postgrest src/library/PostgREST/Config.hs @devel
  - says: 'Failed to establish a connection.{cause}'
    class: connection-refused
    object: PGRST_DB_URI
    means: PostgREST does not reach the database or is refused; it tries again.
    fix: Check the password of the role authenticator.
    source: PostgREST/postgrest src/library/PostgREST/Logger.hs @devel
  - says: 'APP_NAME not available'
    class: setting-missing
    object: APP_NAME
    means: The realtime service lacks a variable.
    fix: Set APP_NAME to realtime.
    source: supabase/realtime config/runtime.exs @833cf36c
  - says: 'could not find an appropriate entrypoint'
    class: file-missing
    object: /home/deno/functions/main
    means: The folder of the functions is not mounted or empty.
    fix: Mount volumes/functions of the example, with main/index.ts.
    source: supabase/edge-runtime crates/base/src/runtime/mod.rs @v1.74.0
harmless:
  - says: 'Schema cache loaded in {} milliseconds'
    why: Normal.
