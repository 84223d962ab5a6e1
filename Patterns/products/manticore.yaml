product: manticore
images: [manticoresearch/manticore]
ready:
  - 'accepting connections'
refuses:
  - says: 'The directory Manticore starts from must be writable for the daemon, error: {cause}'
    class: path-not-permitted
    object: /var/lib/manticore
    means: The data folder cannot be written.
    fix: Give the mounted folder to the user manticore of the image.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - says: "failed to lock pid file '{file}': {cause} (searchd already running?)"
    class: data-locked
    object: '{file}'
    means: Another searchd uses the same folders.
    fix: Run one container on this volume.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - says: "'searchd' config section not found in '{file}'"
    class: setting-missing
    object: '{file}'
    means: The mounted configuration has no section searchd.
    fix: Add it, or mount a file and not a folder.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - says: "failed to parse config file '{file}': {cause}"
    class: setting-invalid
    object: '{file}'
    means: The mounted configuration cannot be parsed.
    fix: Correct the line that it names.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - says: 'listen() failed with EADDRINUSE.'
    class: port-taken
    object: listen
    means: A port of the option listen is in use.
    fix: Free it or set another one.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
harmless:
  - says: "Backup is available for restore, but it's being skipped"
    why: There are data already.
data:
  - {path: /var/lib/manticore}
