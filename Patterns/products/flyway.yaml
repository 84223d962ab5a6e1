product: flyway
title: Flyway
images: [flyway/flyway, redgate/flyway]
repository: https://github.com/flyway/flyway
data:
  - {path: /flyway/sql, read: true}
rules:
  - role: ready
    match:
      - 'Successfully applied {} migration to schema'
      - 'Schema {} is up to date. No migration necessary.'
  - match: 'Found non-empty schema(s) {schemas} but no schema history table.'
    class: data-version
    object: '{schemas}'
    meaning: The database has tables that Flyway did not create.
    fix: Check that this is the right database, and back it up. Then set baselineOnMigrate to true once; migrations up to baselineVersion are skipped.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/Flyway.java @flyway-13.0.0
    examples:
      match:
        - |
          flyway-1  | Found non-empty schema(s) "public" but no schema history table.
          flyway-1 exited with code 1
  - match: 'Validate failed:'
    class: data-version
    meaning: The migration files do not match the schema history; the next lines say which ones.
    fix: Restore the old migration files and put the change into a new one; repair only rewrites the history and runs nothing.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/api/exception/FlywayValidateException.java @flyway-13.0.0
  - match: 'Detected failed migration to version {version}'
    class: data-version
    object: '{version}'
    meaning: An earlier run was interrupted.
    fix: Back up the database first. Manually roll back the migration's partial changes, run flyway repair, then migrate.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/internal/info/MigrationInfoImpl.java @flyway-13.0.0
    examples:
      match:
        - |
          flyway-1  | Detected failed migration to version 3 (add orders)
          flyway-1 exited with code 1
  - match: 'Detected applied migration not resolved locally: {version}'
    class: file-missing
    object: '{version}'
    meaning: A migration that was run before is not in the folder.
    fix: Mount the complete folder; an older image lacks new files.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/internal/info/MigrationInfoImpl.java @flyway-13.0.0
  - match: 'Unable to obtain connection from database{cause}'
    class: connection-refused
    object: FLYWAY_URL
    meaning: The database does not answer or refuses the login.
    fix: Use the service name in the JDBC address; set FLYWAY_CONNECT_RETRIES to wait.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/internal/exception/sqlExceptions/FlywaySqlUnableToConnectToDbException.java @flyway-13.0.0
  - match: 'Unsupported Database: {name}'
    class: module-missing
    object: '{name}'
    meaning: The module for this database or version is not there.
    fix: Add flyway-database-postgresql or flyway-mysql, or use a newer Flyway.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/internal/database/DatabaseTypeRegister.java @flyway-13.0.0
  - match: 'Unable to connect to the database. Configure the url, user and password!'
    class: setting-missing
    object: FLYWAY_URL
    meaning: No address is given.
    fix: Set FLYWAY_URL, FLYWAY_USER and FLYWAY_PASSWORD.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/internal/configuration/ConfigurationValidator.java @flyway-13.0.0
  - match: 'Unable to resolve location'
    class: file-missing
    object: /flyway/sql
    meaning: The folder of the migrations is not found.
    fix: Mount it at /flyway/sql or set FLYWAY_LOCATIONS.
    source: flyway/flyway flyway-core/src/main/java/org/flywaydb/core/internal/scanner/classpath/ClassPathScanner.java @flyway-13.0.0
