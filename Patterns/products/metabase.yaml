product: metabase
images: [metabase/metabase]
repository: https://github.com/metabase/metabase
rules:
  - match: 'Metabase Initialization COMPLETE'
    role: ready
  - match: 'Unable to connect to Metabase {type} DB.'
    class: connection-refused
    object: MB_DB_HOST
    meaning: The application database does not answer or refuses the login.
    fix: Set MB_DB_HOST to the database's service name, use matching credentials, and wait for the database to start.
    source: metabase/metabase src/metabase/db/setup.clj @036fe27bc808
    examples:
      match:
        - |
          metabase-1  | Unable to connect to Metabase postgres DB.
          metabase-1 exited with code 1
  - match: 'Database requires manual upgrade.'
    class: data-version
    object: MB_DB_AUTOMIGRATE
    meaning: Automatic migration is off and the schema is old.
    fix: Back up the database, then set MB_DB_AUTOMIGRATE to true.
    source: metabase/metabase src/metabase/db/setup.clj @036fe27bc808
    examples:
      match:
        - |
          metabase-1  | Database requires manual upgrade.
          metabase-1 exited with code 1
  - match: 'NOTICE: Your database requires updates to work with this version of Metabase.'
    class: data-version
    object: MB_DB_AUTOMIGRATE
    meaning: The schema needs a migration, whose statements are in the log.
    fix: Let Metabase run them by itself.
    source: metabase/metabase src/metabase/db/setup.clj @036fe27bc808
  - match: 'Could not acquire change log lock.  Currently locked by {holder}'
    class: data-locked
    object: databasechangeloglock
    meaning: An earlier start was killed during its migration.
    fix: 'If no other instance is running, back up the database and then run migrate release-locks.'
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/lockservice/StandardLockService.java @nightly; Metabase's troubleshooting guide for the application database
    examples:
      match:
        - |
          metabase-1  | Could not acquire change log lock.  Currently locked by migrate (172.18.0.3) since 1/5/26, 10:00 AM
          metabase-1 exited with code 1
  - match: 'Database may be already in use: "Locked by another process"'
    class: data-locked
    object: metabase.db.mv.db
    meaning: Two programs use the H2 file.
    fix: Run only one of them or, preferably, move to PostgreSQL.
    source: h2database/h2database h2/src/main/org/h2/res/_messages_en.prop @a5e059b660
    examples:
      match:
        - |
          metabase-1  | Database may be already in use: "Locked by another process"
          metabase-1 exited with code 1
  - match: 'Setting up Liquibase...'
    role: noise
    meaning: Normal.
