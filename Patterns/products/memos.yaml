product: memos
images: [neosmemo/memos, ghcr.io/usememos/memos]
repository: https://github.com/usememos/memos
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
    fix: >-
      Use the newer image again. To downgrade instead, stop the container, copy its whole data folder, and back up any
      separate database. Then restore the pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: usememos/memos store/migrator.go @76a76292
    examples:
      match:
        - |
          memos-1  | cannot downgrade schema version from 0.25.1 to 0.24.2
          memos-1 exited with code 1
      no-match:
        - 'cannot downgrade schema version from 7 to 7: Permission denied'
  - match: 'is not writable, using current directory'
    class: path-not-permitted
    object: /var/opt/memos
    meaning: The data folder is not writable. Started as root, the entrypoint sets its owner, so the mount is read-only or the service runs as another user.
    fix: 'If the service sets `user:`, make that user the owner of the folder that is mounted at /var/opt/memos. If that mount is read-only, decide whether to make it writable: that lets Memos change its files.'
    source: usememos/memos internal/profile/profile.go @76a76292
    examples:
      match:
        - |
          memos-1  | WARN /var/opt/memos is not writable, using current directory
  - match: 'unable to access data folder {path}: {cause}'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder is missing or not accessible.
    fix: Copy the data out of the container first. Then mount a volume with it at /var/opt/memos.
    source: usememos/memos internal/profile/profile.go @76a76292
  - match: 'failed to migrate database: {cause}'
    class: data-version
    meaning: The tables cannot be migrated to this version.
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
    meaning: MEMOS_DSN and MEMOS_DSN_FILE cannot both be set.
    fix: Keep one of them.
    source: usememos/memos scripts/entrypoint.sh @76a76292
