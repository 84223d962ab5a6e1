product: liquibase
title: Liquibase
images: [liquibase/liquibase]
repository: https://github.com/liquibase/liquibase
rules:
  - role: ready
    match:
      - 'Liquibase: Update has been successful.'
      - 'Database is up to date, no changesets to execute'
  - match: 'Could not acquire change log lock.  Currently locked by {holder}'
    class: data-locked
    object: DATABASECHANGELOGLOCK
    meaning: An earlier run was killed and left its lock, or another instance migrates now.
    fix: 'If no other instance is running, run liquibase release-locks, or set LOCKED to false in the lock table.'
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/lockservice/StandardLockService.java @nightly
    examples:
      match:
        - |
          liquibase-1  | Could not acquire change log lock.  Currently locked by migrate (172.18.0.3) since 1/5/26, 10:00 AM
          liquibase-1 exited with code 1
  - match: 'Waiting for changelog lock....'
    class: data-locked
    any-program: true
    object: DATABASECHANGELOGLOCK
    meaning: Another process holds the lock; this is a problem if it repeats for minutes.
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
    fix: Add the driver (recent versions of the official image do not include the MySQL driver).
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/database/DatabaseFactory.java @nightly
    examples:
      match:
        - |
          liquibase-1  | Cannot find database driver: com.mysql.cj.jdbc.Driver
          liquibase-1 exited with code 1
  - match: 'The file {path} was not found in the configured search path:'
    class: file-missing
    object: '{path}'
    meaning: The changelog is not mounted where it is looked for.
    fix: Mount it below /liquibase/changelog and give the path relative to the search path.
    source: liquibase/liquibase liquibase-standard/src/main/java/liquibase/util/FileUtil.java @nightly
