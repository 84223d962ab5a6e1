product: komga
images: [gotson/komga, ghcr.io/gotson/komga]
repository: https://github.com/gotson/komga
data:
  - {path: /config}
rules:
  - match: 'Tomcat started on port'
    role: ready
    any-program: true
  - match: 'Started ApplicationKt in'
    role: ready
  - match: 'Folder is not accessible: {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The folder of a library is not mounted or may not be read.
    fix: "Mount it at the same path as in the settings, and make it readable by the user in the service's user: setting."
    source: gotson/komga komga/src/main/kotlin/org/gotson/komga/domain/service/FileSystemScanner.kt @cba53ed3
    examples:
      match:
        - |
          komga-1  | Folder is not accessible: /data/comics
  - match: '[SQLITE_CANTOPEN]'
    class: path-not-permitted
    object: database.sqlite
    meaning: The database cannot be opened.
    fix: "Change the owner of the mounted config folder and all its files to the user in the service's user: setting."
    source: xerial/sqlite-jdbc SQLiteErrorCode.java; gotson/komga komga/docker/Dockerfile.tpl and application.yml @cba53ed3
    examples:
      match:
        - |
          komga-1  | org.sqlite.SQLiteException: [SQLITE_CANTOPEN] Unable to open the database file
          komga-1 exited with code 1
  - match: '[SQLITE_READONLY'
    class: path-not-permitted
    object: database.sqlite
    meaning: The database cannot be written.
    fix: "Change the owner of the mounted config folder and all its files to the user in the service's user: setting."
    source: xerial/sqlite-jdbc SQLiteErrorCode.java; gotson/komga komga/docker/Dockerfile.tpl and application.yml @cba53ed3
    examples:
      match:
        - |
          komga-1  | org.sqlite.SQLiteException: [SQLITE_READONLY_DIRECTORY] Process does not have permission to create a journal file in the same directory as the database
          komga-1 exited with code 1
  - match: '[SQLITE_BUSY]'
    class: data-locked
    object: database.sqlite
    meaning: Another program holds the database, or it is on a network share.
    fix: Keep the config folder on a local disk and run one instance on it.
    source: xerial/sqlite-jdbc SQLiteErrorCode.java
  - match: '[SQLITE_CORRUPT]'
    class: data-damaged
    object: database.sqlite
    meaning: The database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: xerial/sqlite-jdbc SQLiteErrorCode.java
    examples:
      match:
        - |
          komga-1  | org.sqlite.SQLiteException: [SQLITE_CORRUPT] The database disk image is malformed
          komga-1 exited with code 1
      no-match:
        - '[SQLITE_CORRUPT] No space left on device'
