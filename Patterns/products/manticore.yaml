product: manticore
images: [manticoresearch/manticore]
repository: https://github.com/manticoresoftware/manticoresearch
data:
  - {path: /var/lib/manticore}
rules:
  - match: 'accepting connections'
    role: ready
  - match: 'The directory Manticore starts from must be writable for the daemon, error: {cause}'
    class: path-not-permitted
    object: /var/lib/manticore
    meaning: The data folder cannot be written.
    fix: Make the image's manticore user the owner of the mounted folder.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
    examples:
      match:
        - |
          manticore-1  | The directory Manticore starts from must be writable for the daemon, error: Permission denied
          manticore-1 exited with code 1
  - match: "failed to lock pid file '{file}': {cause} (searchd already running?)"
    class: data-locked
    object: '{file}'
    meaning: Another searchd runs in the same container.
    fix: Start searchd only once. The image starts it automatically, so remove any second invocation from the command or script.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
    examples:
      match:
        - |
          manticore-1  | failed to lock pid file '/var/run/manticore/searchd.pid': Resource temporarily unavailable (searchd already running?)
          manticore-1 exited with code 1
  - match: "'searchd' config section not found in '{file}'"
    class: setting-missing
    object: '{file}'
    meaning: The mounted configuration has no section searchd.
    fix: Add it, or mount a file and not a folder.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - match: "failed to parse config file '{file}': {cause}"
    class: setting-invalid
    object: '{file}'
    meaning: The mounted configuration cannot be parsed.
    fix: Correct the line that it names.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - match: 'listen() failed with EADDRINUSE.'
    class: port-taken
    object: listen
    meaning: A port in the listen option is already in use.
    fix: Free it or set another one.
    source: manticoresoftware/manticoresearch src/searchd.cpp @e790cb57
  - match: "Backup is available for restore, but it's being skipped"
    role: noise
    meaning: Data already exists.
