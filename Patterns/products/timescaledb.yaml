product: timescaledb
images: [timescale/timescaledb, timescale/timescaledb-ha]
repository: https://github.com/timescale/timescaledb
rules:
  - match: 'extension "timescaledb" version mismatch: shared library version {library}; SQL version {sql}'
    class: data-version
    object: timescaledb
    meaning: The image has a newer extension than the database.
    fix: After a backup run ALTER EXTENSION timescaledb UPDATE as the first command of a new psql -X session.
    source: timescale/timescaledb src/extension.c @4bf70ffa
  - match: 'extension "timescaledb" must be preloaded'
    class: module-missing
    object: shared_preload_libraries
    meaning: The library is not loaded at the start, usually with a postgresql.conf of your own.
    fix: Add timescaledb to shared_preload_libraries, keep the libraries that are there, and start the server again.
    source: timescale/timescaledb src/extension_utils.c @4bf70ffa
    examples:
      match:
        - |
          timescaledb-1  | extension "timescaledb" must be preloaded
          timescaledb-1 exited with code 1
  - match: 'could not access file "$libdir/timescaledb-{version}": No such file or directory'
    class: file-missing
    object: '$libdir/timescaledb-{version}'
    meaning: The database uses a version of the extension that is not in this image.
    fix: 'Use an image that has version {version}, update the extension there, then change the image.'
    source: timescale/timescaledb#2277
