product: gitea
images: [gitea/gitea, docker.gitea.com/gitea]
repository: https://github.com/go-gitea/gitea
data:
  - {path: /data, note: USER_UID}
  - {path: /var/lib/gitea, note: rootless tags}
  - {path: /etc/gitea, note: rootless tags}
rules:
  - role: ready
    match:
      - 'Listen: http'
      - 'Starting new Web server'
  - match: 'Your database (migration version: {version}) is for a newer Gitea, you can not use the newer database for this old Gitea release ({release}).'
    class: data-version
    object: '{version}'
    meaning: The image is older than the data.
    fix: >-
      Use at least the version that wrote the data. To downgrade instead, stop the container, copy its whole data
      folder, and back up any separate database. Then restore the pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: go-gitea/gitea models/migrations/migrations.go @001808a182e8
    examples:
      match:
        - |
          gitea-1  | Your database (migration version: 312) is for a newer Gitea, you can not use the newer database for this old Gitea release (299).
          gitea-1 exited with code 1
      no-match:
        - 'Your database (migration version: 7) is for a newer Gitea, you can not use the newer database for this old Gitea release (7): Permission denied'
  - match: 'Gitea no longer supports auto-migration from your previously installed version.'
    class: data-version
    object: version
    meaning: The data is from before 1.6.
    fix: Back up the database. Start 1.6.4 first, then upgrade.
    source: go-gitea/gitea models/migrations/migrations.go @001808a182e8
    examples:
      match:
        - |
          gitea-1  | Gitea no longer supports auto-migration from your previously installed version.
          gitea-1 exited with code 1
  - match: 'migration[{}]: {name} failed: {cause}'
    class: data-version
    object: '{name}'
    meaning: One step of the schema change failed.
    fix: Read the reason in the line, and back up the database before you change it.
    source: go-gitea/gitea models/migrations/migrations.go @001808a182e8
  - match: 'ORM engine initialization attempt #{}/{} failed. Error: dial tcp {}: connect: connection refused'
    class: connection-refused
    object: GITEA__database__HOST
    meaning: Nothing listens at the address of the database.
    fix: Use the database's service name and container port in GITEA__database__HOST.
    source: go-gitea/gitea routers/common/db.go @093150dada4e
  - match: 'ORM engine initialization attempt #{}/{} failed. Error: unable to open database file'
    class: path-not-permitted
    object: GITEA__database__PATH
    meaning: SQLite cannot open or create its file.
    fix: Check that the folder of GITEA__database__PATH exists, and that the container's user may write to it.
    source: go-gitea/gitea routers/common/db.go @093150dada4e
  - match: '"database.AUTO_MIGRATION" is disabled, but current database version {version} is not equal to the expected version {expected}.'
    class: data-version
    object: AUTO_MIGRATION
    meaning: The schema must be upgraded and automatic migration is off.
    fix: Back up the database, then run gitea migrate or enable automatic migration again.
    source: go-gitea/gitea routers/common/db.go @093150dada4e
    examples:
      match:
        - |
          gitea-1  | "database.AUTO_MIGRATION" is disabled, but current database version 299 is not equal to the expected version 312.
          gitea-1 exited with code 1
  - match: "Can not find APP_DATA_PATH '{path}'"
    class: file-missing
    object: '{path}'
    meaning: The data folder is not mounted where app.ini says.
    fix: Mount the volume at /data, or at /var/lib/gitea for the rootless image.
    source: go-gitea/gitea cmd/web.go @009ecc804131
  - match: 'Failed to start server: {cause}'
    class: port-taken
    meaning: The web port cannot be opened.
    fix: Free it or set HTTP_PORT.
    source: go-gitea/gitea cmd/web.go @009ecc804131
  - match: 'Unable to open listener for installer. Is Gitea already running?'
    class: port-taken
    object: '3000'
    meaning: The port for the installation page is in use.
    fix: Stop the other program or change the port.
    source: go-gitea/gitea cmd/web.go @009ecc804131
  - match: 'Gitea is not supposed to be run as root. Sorry.'
    class: path-not-permitted
    object: RUN_USER
    meaning: The program was started as root.
    fix: 'Do not set user: root or USER_UID 0; the image changes the user by itself.'
    source: seen in public reports
  - match: 'do migrate: {}1118: Row size too large'
    class: data-version
    meaning: Gitea's tables in MySQL have an old row format, which is too small for a migration.
    fix: Back up the database, and run `gitea doctor convert`, which gives the tables the row format DYNAMIC.
    source: go-gitea/gitea docs/content/help/faq.en-us.md @1098bfc2
    examples:
      match:
        - '2026/01/05 10:00:00 [E] ORM engine initialization failed: migrate: do migrate: Error: 1118: Row size too large'
