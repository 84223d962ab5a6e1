product: node-orms
title: TypeORM, Sequelize or Knex
images: [node]
rules:
  - match: 'Migration table is already locked'
    class: data-locked
    any-program: true
    object: knex_migrations_lock
    meaning: An earlier run was interrupted, or a second container migrates at the same time.
    fix: Run migrations from one service only. If none is running them, run knex migrate:unlock.
    source: knex/knex lib/migrations/migrate/Migrator.js @3.3.0
    examples:
      match:
        - |
          node-orms-1  | Migration table is already locked
          node-orms-1 exited with code 1
  - match: 'The migration directory is corrupt, the following files are missing: {files}'
    class: file-missing
    object: '{files}'
    meaning: Migrations that were run before are not in this image.
    fix: Use the image that has them, or restore the files; do not delete rows from the migration history based on a guess.
    source: knex/knex lib/migrations/migrate/Migrator.js @3.3.0
    examples:
      match:
        - |
          node-orms-1  | The migration directory is corrupt, the following files are missing: 20260105_add_orders.js
          node-orms-1 exited with code 1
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
    fix: >-
      Fix the error. If the migration was not in a transaction, back up the database and undo the statements that ran,
      then run it again.
    replaces-data: true
    source: typeorm/typeorm src/migration/MigrationExecutor.ts @281bfba42
    examples:
      match:
        - |
          node-orms-1  | Migration "AddOrders1767607200000" failed, error: this version of MySQL doesn't yet support 'multiple triggers with the same action time and event for one table'
          node-orms-1 exited with code 1
      no-match:
        - 'Migration "main" failed, error: Permission denied'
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
    meaning: TypeORM has not loaded this entity. Often its entities setting names .ts files, which a compiled build lacks.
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
    fix: Use the same user and password in the application and the database.
    source: sequelize/sequelize packages/core/src/errors/connection/access-denied-error.ts @c77009449
    examples:
      match:
        - |
          node-orms-1  | SequelizeAccessDeniedError: Access denied for user 'app'@'172.18.0.3' (using password: YES)
          node-orms-1 exited with code 1
  - match: 'If you are sure migrations are not running you can release the'
    role: noise
    meaning: Follows the lock error.
