product: ferretdb
images: [ghcr.io/ferretdb/ferretdb, ghcr.io/ferretdb/ferretdb-eval]
repository: https://github.com/FerretDB/FerretDB
data:
  - {path: /state}
rules:
  - match: '(please check DocumentDB installation)'
    class: module-missing
    object: documentdb
    meaning: The PostgreSQL has no DocumentDB extension, which version 2 needs.
    fix: For the database, use the matching release of the image ghcr.io/ferretdb/postgres-documentdb.
    source: FerretDB/FerretDB internal/documentdb/pool_new.go @97706605
    examples:
      match:
        - |
          ferretdb-1  | ERROR: schema "documentdb_api" does not exist (please check DocumentDB installation)
          ferretdb-1 exited with code 1
  - match: 'Failed to construct DocumentDB handler'
    class: connection-refused
    object: FERRETDB_POSTGRESQL_URL
    meaning: PostgreSQL cannot be used; the field error says why.
    fix: Check host, user, password and database in FERRETDB_POSTGRESQL_URL, and wait for the database.
    source: FerretDB/FerretDB internal/util/setup/setup.go @97706605
  - match: 'Failed to construct wire protocol listener'
    class: port-taken
    object: '27017'
    meaning: The port for clients cannot be opened.
    fix: Free port 27017, or set another with FERRETDB_LISTEN_ADDR.
    source: FerretDB/FerretDB internal/util/setup/setup.go @97706605
  - match: 'Failed to set up state provider: {cause}'
    class: path-not-permitted
    object: /state
    meaning: The folder for its own state cannot be written.
    fix: Mount a volume at /state that the user of the image may write.
    source: FerretDB/FerretDB cmd/ferretdb/main.go @97706605; build/ferretdb/production.Dockerfile
  - match: 'Unexpected DocumentDB version'
    class: data-version
    object: documentdb
    meaning: The database and FerretDB are from different releases.
    fix: Back up the data, then use images of the same release.
    source: FerretDB/FerretDB internal/documentdb/pool_new.go @97706605
  - match: 'Authentication is disabled; the server will accept any connection'
    role: noise
    meaning: A security notice; the service still runs.
  - match: 'This is a development build; the performance will be affected'
    role: noise
    meaning: It works, more slowly.
