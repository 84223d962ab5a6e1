product: liquibase
images: [liquibase/liquibase]
rules:
  - role: ready
    match:
      - 'Liquibase: Update has been successful.'
      - 'Database is up to date, no changesets to execute'
  - match: 'Could not acquire change log lock.  Currently locked by {holder}'
    class: data-locked
    object: DATABASECHANGELOGLOCK
    meaning: An earlier run was killed and left its lock, or another instance migrates now.
    fix: 'If none runs: liquibase release-locks, or set LOCKED to false in that table.'
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/lockservice/StandardLockService.java @nightly
  - match: 'Waiting for changelog lock....'
    class: data-locked
    any-program: true
    object: DATABASECHANGELOGLOCK
    meaning: Somebody holds the lock; it is a fault if it repeats for minutes.
    fix: Normal for a moment. If it repeats, check whether another program is migrating the database, or was killed while it did.
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/lockservice/StandardLockService.java @nightly
  - match: 'Validation Failed:'
    class: data-version
    meaning: A changeset was changed after it had run.
    fix: Restore the old text of the changeset and put the change into a new one; clearing the checksums does not run it.
    source: liquibase/liquibase liquibase-standard/src/main/resources/liquibase/i18n/liquibase-core.properties @nightly
  - match: 'changesets check sum'
    class: data-version
    meaning: The stored and the new checksum differ.
    fix: Restore the old text of the changeset.
    source: liquibase/liquibase liquibase-standard/src/main/resources/liquibase/i18n/liquibase-core.properties @nightly
  - match: 'Connection could not be created to {url} with driver {driver}'
    class: connection-refused
    object: LIQUIBASE_COMMAND_URL
    meaning: The database does not answer or refuses the login.
    fix: Use the service name, and wait for the database.
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/database/jvm/JdbcConnection.java @nightly
  - match: 'Cannot find database driver: {driver}'
    class: module-missing
    object: '{driver}'
    meaning: The JDBC driver is not in the image.
    fix: Add it (the official image leaves out the one of MySQL in new versions).
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/database/DatabaseFactory.java @nightly
  - match: 'The file {path} was not found in the configured search path:'
    class: file-missing
    object: '{path}'
    meaning: The changelog is not mounted where it is looked for.
    fix: Mount it below /liquibase/changelog and give the path relative to the search path.
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/util/FileUtil.java @nightly
