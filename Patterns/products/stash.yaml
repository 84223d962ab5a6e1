product: stash
images: [stashapp/stash, ghcr.io/hotio/stash, feederbox826/stash-s6]
repository: https://github.com/stashapp/stash
data:
  - {path: /root/.stash, note: 'configuration and database'}
  - {path: /generated}
  - {path: /metadata}
  - {path: /cache}
rules:
  - match: 'stash is running at'
    role: ready
  - match: 'schema version {version} is incompatible with required schema version {needed}'
    class: data-version
    meaning: The database was written by a newer version than the one of this image.
    fix: >-
      Go back to the newer image. To downgrade instead, stop the container, copy stash-go.sqlite with its -wal file and
      move both away, then restore its pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: stashapp/stash pkg/sqlite/database.go @cf3489ef
    examples:
      match:
        - |
          stash-1  | schema version 72 is incompatible with required schema version 68
          stash-1 exited with code 1
      no-match:
        - 'schema version 7 is incompatible with required schema version 7: Permission denied'
  - class: path-not-permitted
    match:
      - 'error creating config directory: {cause}'
      - 'error writing configuration file: {cause}'
      - 'error creating config file: {cause}'
    object: '/root/.stash'
    meaning: The configuration folder cannot be written.
    fix: Check that the user of the container may write to the configuration folder, and that it is not mounted read-only.
    source: stashapp/stash internal/manager @cf3489ef
  - class: path-not-permitted
    match:
      - 'error creating generated directory: {cause}'
      - 'error creating cache directory: {cause}'
      - 'error creating blobs directory: {cause}'
    object: '/generated'
    meaning: One of the mounted folders cannot be written.
    fix: Check that the user of the container may write to the folder for generated files.
    source: stashapp/stash internal/manager @cf3489ef
  - match: 'An error occurred migrating the database to the latest schema version. The backup database file was automatically renamed to restore the database.'
    class: data-damaged
    object: stash-go.sqlite
    meaning: The schema upgrade failed, and the old database was restored.
    fix: Use the earlier image until the error that follows is solved.
    source: stashapp/stash internal/manager @cf3489ef
  - match: 'not found. Assuming new system...'
    role: noise
    meaning: This is the first start.
