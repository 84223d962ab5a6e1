product: keydb
images: [eqalpha/keydb, snapchat/keydb]
repository: https://github.com/Snapchat/KeyDB
data:
  - {path: /data}
rules:
  - match: '*** FATAL CONFIG FILE ERROR (KeyDB {}) ***'
    class: setting-invalid
    object: keydb.conf
    meaning: A line of the configuration is not accepted; it is logged below.
    fix: Correct the configuration line that the log shows after this error.
    source: Snapchat/KeyDB src/config.cpp @603ebb27
    examples:
      match:
        - |
          keydb-1  | *** FATAL CONFIG FILE ERROR (KeyDB 6.3.4) ***
          keydb-1 exited with code 1
  - match: "Can't handle RDB format version {version}"
    class: data-version
    object: dump.rdb
    meaning: The data were written by a newer Redis or KeyDB.
    fix: Use an image that knows this format, or copy the keys from a server that does.
    source: Snapchat/KeyDB src/rdb.cpp @603ebb27
  - match: 'Bad file format reading the append only file: make a backup of your AOF file, then use ./keydb-check-aof --fix'
    class: data-damaged
    object: appendonly.aof
    meaning: The append-only file is corrupt.
    fix: >-
      Stop the server and copy the volume, then run keydb-check-aof --fix on the file. All writes after the damage are
      lost, so compare the number of keys with your latest snapshot or backup.
    replaces-data: true
    source: Snapchat/KeyDB src/aof.cpp @603ebb27
    examples:
      match:
        - |
          keydb-1  | Bad file format reading the append only file: make a backup of your AOF file, then use ./keydb-check-aof --fix
          keydb-1 exited with code 1
      no-match:
        - 'Bad file format reading the append only file: make a backup of your AOF file, then use ./keydb-check-aof --fix: Permission denied'
  - match: "Can't open the append-only file: {cause}"
    class: path-not-permitted
    object: /data
    meaning: The data folder cannot be written.
    fix: Correct what the rest of the line names. For Permission denied, let the user of the container write the data folder.
    source: Snapchat/KeyDB src/server.cpp @603ebb27
  - match: 'Could not create server TCP listening socket {address}: {cause}'
    class: port-taken
    object: '{address}'
    meaning: The server cannot bind to the address.
    fix: Free the port, or remove a bind line with an address that the container does not have.
    source: Snapchat/KeyDB src/server.cpp @603ebb27
  - match: 'WARNING overcommit_memory is set to 0!'
    role: noise
    meaning: It works; only saving under low memory can fail.
  - match: 'Warning: no config file specified, using the default config.'
    role: noise
    meaning: Defaults are in use.
