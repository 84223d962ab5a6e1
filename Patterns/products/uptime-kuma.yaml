product: uptime-kuma
images: [louislam/uptime-kuma, ghcr.io/louislam/uptime-kuma]
repository: https://github.com/louislam/uptime-kuma
data:
  - {path: /app/data, note: 'uid: 1000 (rootless) or 0'}
rules:
  - match: 'Listening on:'
    role: ready
  - match: 'Failed to prepare your database: {cause}'
    class: data-damaged
    object: /app/data/kuma.db
    meaning: The database cannot be opened; the text tells whether it is permissions, a lock or damage.
    fix: >-
      Keep /app/data on a local disk, not on NFS, and make the correct user its owner. Continue only if the error says
      that the database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: louislam/uptime-kuma server/server.js @6398a9581
    examples:
      match:
        - |
          uptime-kuma-1  | Failed to prepare your database: SQLITE_IOERR: disk I/O error
          uptime-kuma-1 exited with code 1
      no-match:
        - 'Failed to prepare your database: No space left on device'
  - match: 'Cannot listen: {cause}'
    class: port-taken
    object: '3001'
    meaning: Port 3001 is already in use.
    fix: Free it or set UPTIME_KUMA_PORT.
    source: louislam/uptime-kuma server/server.js @6398a9581
  - match: 'Start Uptime-Kuma failed due to issue patching the database'
    class: data-version
    object: kuma.db
    meaning: A schema migration failed.
    fix: >-
      Stop the container and copy the data folder. Remove the reason that the log names, and start again. Only if the
      migration still fails, restore its backup with the old version; changes since the backup are lost.
    replaces-data: true
    source: louislam/uptime-kuma server/database.js @6398a9581
    examples:
      match:
        - |
          uptime-kuma-1  | Start Uptime-Kuma failed due to issue patching the database
          uptime-kuma-1 exited with code 1
      no-match:
        - 'Start Uptime-Kuma failed due to issue patching the database: Permission denied'
  - match: 'Database migration failed, you may be downgrading Uptime Kuma.'
    class: data-version
    object: kuma.db
    meaning: The database is from a newer version than the program.
    fix: Use the newer image tag again.
    versions: ">=2"
    source: louislam/uptime-kuma server/database.js @6398a9581
  - match: 'Both {variable} and {}_FILE are set. Please use only one.'
    class: setting-invalid
    object: '{variable}'
    meaning: A value is given twice.
    fix: Keep one.
    source: louislam/uptime-kuma server/setup-database.js @6398a9581
  - match: 'Your Node.js version: {version} is not supported, please upgrade your Node.js to {needed}.'
    class: protocol-mismatch
    object: '{version}'
    meaning: 'The Node.js of this custom build is too old.'
    fix: Use the official image.
    source: louislam/uptime-kuma server/server.js @6398a9581
  - match: 'Unknown Database type: {type}'
    class: setting-invalid
    object: UPTIME_KUMA_DB_TYPE
    meaning: The type in db-config.json is unknown.
    fix: Use sqlite, mariadb or embedded-mariadb.
    source: louislam/uptime-kuma server/database.js @6398a9581
  - match: 'Connection to Docker daemon timed out.'
    class: path-not-permitted
    object: /var/run/docker.sock
    meaning: The Docker monitor gets no answer.
    fix: Check the address of the Docker host in the settings, and that its engine answers.
    source: louislam/uptime-kuma server/docker.js @6398a9581
  - match: 'JWT secret is not found, generate one.'
    role: noise
    meaning: Normal at the first start.
  - match: 'No user, need setup'
    role: noise
    meaning: Normal until the first login.
  - match: 'Migrating Aggregate Table'
    role: noise
    meaning: The first start of version 2 with old data can take hours; do not stop it.
  - match: 'Failed to prepare your database: Aggregate table migration is already in progress'
    class: data-version
    meaning: The migration from version 1 to 2 was interrupted, or another container is still running it.
    fix: >-
      If another container uses this data folder, let it finish. Only if none does, stop the container and copy the data
      folder, then restore its backup from before the upgrade; changes since the backup are lost. Start version 2 again
      and do not stop it: the migration can take hours.
    replaces-data: true
    versions: ">=2"
    source: louislam/uptime-kuma-wiki Migration-From-v1-To-v2.md @f01c23b; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z [SERVER] ERROR: Failed to prepare your database: Aggregate table migration is already in progress'
      no-match:
        - 'Failed to prepare your database: Aggregate table migration is already in progress: Permission denied'
