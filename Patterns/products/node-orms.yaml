product: node-orms
images: [node]
rules:
  - match: 'Migration table is already locked'
    class: data-locked
    any-program: true
    object: knex_migrations_lock
    meaning: An earlier run was interrupted, or a second container migrates at the same time.
    fix: Let one service migrate; if none runs, knex migrate:unlock.
    source: knex/knex lib/migrations/migrate/Migrator.js @3.3.0
  - match: 'The migration directory is corrupt, the following files are missing: {files}'
    class: file-missing
    object: '{files}'
    meaning: Migrations that were run before are not in this image.
    fix: Use the image that has them, or restore the files; do not delete rows of the history by guess.
    source: knex/knex lib/migrations/migrate/Migrator.js @3.3.0
  - match: 'Knex: Timeout acquiring a connection. The pool is probably full.'
    class: limit-reached
    object: pool
    meaning: No connection became free; just as often the database does not answer at all.
    fix: Check host and port first, then pool size and forgotten transactions.
    source: knex/knex lib/client.js @3.3.0
  - match: 'Migration "{name}" failed, error: {cause}'
    class: data-version
    object: '{name}'
    meaning: A TypeORM migration raised an error.
    fix: Act on the error; restore the backup if the step was not in a transaction.
    source: typeorm/typeorm src/migration/MigrationExecutor.ts @281bfba42
  - match: '{driver} package has not been found installed. Please run "npm install {package}".'
    class: module-missing
    object: '{package}'
    meaning: The driver is not in the image.
    fix: Add it to the dependencies and build again.
    source: typeorm/typeorm src/error/DriverPackageNotInstalledError.ts @281bfba42
  - match: 'Wrong driver: "{type}" given. Supported drivers are:'
    class: setting-invalid
    object: '{type}'
    meaning: The type of database is unknown or the variable is empty.
    fix: Set the variable that gives the type.
    source: typeorm/typeorm src/error/MissingDriverError.ts @281bfba42
  - match: 'No metadata for "{entity}" was found.'
    class: setting-invalid
    object: '{entity}'
    meaning: The entity files are not found, as paths to .ts files do not exist in the build.
    fix: Point entities to the compiled files.
    source: typeorm/typeorm src/error/EntityMetadataNotFoundError.ts @281bfba42
  - match: 'SequelizeConnectionRefusedError'
    class: connection-refused
    object: host
    meaning: The database does not answer.
    fix: Use the service name and wait for the database.
    source: sequelize/sequelize packages/core/src/errors/connection/connection-refused-error.ts @c77009449
  - match: 'SequelizeHostNotFoundError'
    class: name-not-resolved
    object: host
    meaning: The host name is not known on the network.
    fix: Use the service name.
    source: sequelize/sequelize packages/core/src/errors/connection/host-not-found-error.ts @c77009449
  - match: 'SequelizeAccessDeniedError'
    class: wrong-credentials
    object: username
    meaning: The login is refused.
    fix: Make user and password equal on both sides.
    source: sequelize/sequelize packages/core/src/errors/connection/access-denied-error.ts @c77009449
  - match: 'If you are sure migrations are not running you can release the'
    role: noise
    meaning: Follows the lock error.
