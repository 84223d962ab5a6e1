# Prisma, Sequelize, Liquibase and other libraries through which applications use a database.
rules:
  - match:
      - 'P1000: Authentication failed against database server'
      - 'Authentication failed against the database server, the provided database credentials'
    class: wrong-credentials
    title: The database refuses Prisma's login
    meaning: A database image reads its user and password variables only at the first start.
    fix: >-
      Put the user and password that the database has stored into the database URL. Percent-encode characters such as
      @, / and # in the password.
    examples:
      match:
        - 'Error: P1000: Authentication failed against database server, the provided database credentials for `till` are not valid.'

  - match: 'P1001: Can''t reach database server at'
    class: connection-refused
    title: Prisma cannot reach the database
    fix: >-
      Use the name and the inner port of the database service in the database URL. If they are right, check that the
      database runs, and let the client wait for its health check.
    examples:
      match:
        - 'Error: P1001: Can''t reach database server at `store:5432`'

  - match: 'alembic.util.exc.CommandError: Can''t locate revision identified by ''{revision}'''
    class: data-version
    title: The database is at a revision that this code lacks
    meaning: Another version of the application has migrated this database.
    fix: >-
      Use the version that has the revision {revision}, or point to the right database. Stamping a revision runs no
      migration and does not repair the schema.
    examples:
      match:
        - 'alembic.util.exc.CommandError: Can''t locate revision identified by ''3f1c9a7b2d10'''

  - match: 'Could not acquire change log lock'
    class: data-locked
    title: Liquibase cannot get its migration lock
    meaning: Another instance is migrating the database, or was killed while it did.
    fix: >-
      Wait for the other instance. If none is running, back up the database and release the lock with `liquibase
      release-locks`.
    examples:
      match:
        - 'liquibase.exception.LockException: Could not acquire change log lock.  Currently locked by 4f2a (172.18.0.4) since 1/5/26, 10:00 AM'

  - match: 'Database may be already in use'
    class: data-locked
    title: Another process has the H2 database open
    fix: Run only one container on this database file, and stop the other one first.
    examples:
      match:
        - 'org.h2.jdbc.JdbcSQLNonTransientConnectionException: Database may be already in use: "Locked by another process: /data/till.mv.db"'
