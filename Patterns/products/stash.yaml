product: stash
images: [stashapp/stash, ghcr.io/hotio/stash, feederbox826/stash-s6]
ready:
  - 'stash is running at'
refuses:
  - says: 'schema version {version} is incompatible with required schema version {needed}'
    class: data-version
    means: The database was written by a newer version than the one of this image.
    fix: Go back to the newer image, or restore the backup of stash-go.sqlite that was made before the upgrade.
    source: stashapp/stash pkg/sqlite/database.go @cf3489ef
  - says:
      - 'error creating config directory: {cause}'
      - 'error writing configuration file: {cause}'
      - 'error creating config file: {cause}'
    class: path-not-permitted
    object: '/root/.stash'
    means: The configuration folder cannot be written.
    fix: Check that the user of the container may write to the configuration folder, and that it is not mounted read-only.
    source: stashapp/stash internal/manager @cf3489ef
  - says:
      - 'error creating generated directory: {cause}'
      - 'error creating cache directory: {cause}'
      - 'error creating blobs directory: {cause}'
    class: path-not-permitted
    object: '/generated'
    means: One of the mounted folders cannot be written.
    fix: Check that the user of the container may write to the folder for generated files.
    source: stashapp/stash internal/manager @cf3489ef
  - says: 'An error occurred migrating the database to the latest schema version. The backup database file was automatically renamed to restore the database.'
    class: data-damaged
    object: stash-go.sqlite
    means: The upgrade of the schema failed, and the old database was put back.
    fix: Use the earlier image until the error that follows is solved.
    source: stashapp/stash internal/manager @cf3489ef
harmless:
  - says: 'not found. Assuming new system...'
    why: The first start.
data:
  - {path: /root/.stash, note: 'configuration and database'}
  - {path: /generated}
  - {path: /metadata}
  - {path: /cache}
