product: memos
images: [neosmemo/memos, ghcr.io/usememos/memos]
data:
  - {path: /var/opt/memos, uid: 10001}
rules:
  - role: ready
    match:
      - 'started successfully!'
      - 'Server running on port'
  - match: 'cannot downgrade schema version from {found} to {known}'
    class: data-version
    object: '{found}'
    meaning: A newer Memos has written this database.
    fix: Use the newer image again, or restore the copy from before the upgrade.
    source: usememos/memos store/migrator.go @76a76292
  - match: 'is not writable, using current directory'
    class: path-not-permitted
    object: /var/opt/memos
    meaning: The data folder cannot be written, so notes go to a place that is lost with the container.
    fix: 'Give the mounted folder to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 10001:10001 /var/opt/memos`'
    source: usememos/memos internal/profile/profile.go @76a76292
  - match: 'unable to access data folder {path}: {cause}'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder is not there or may not be entered.
    fix: Copy the data out of the container first. Then mount a volume with it at /var/opt/memos.
    source: usememos/memos internal/profile/profile.go @76a76292
  - match: 'failed to migrate database: {cause}'
    class: data-version
    meaning: The tables cannot be migrated to this version.
    fix: Put back the copy of the data folder and the earlier image, and read the rest of the line.
    source: usememos/memos cmd/memos/main.go @76a76292
  - match: 'failed to create database driver: {cause}'
    class: connection-refused
    object: MEMOS_DSN
    meaning: The database cannot be opened.
    fix: Check MEMOS_DRIVER and MEMOS_DSN, and use the service name of the database.
    source: usememos/memos cmd/memos/main.go @76a76292
  - match: 'both MEMOS_DSN and MEMOS_DSN_FILE are set'
    class: setting-invalid
    object: MEMOS_DSN
    meaning: Both ways of giving the address exclude each other.
    fix: Keep one of them.
    source: usememos/memos scripts/entrypoint.sh @76a76292
