product: lidarr
images: [lscr.io/linuxserver/lidarr, linuxserver/lidarr, ghcr.io/hotio/lidarr]
repository: https://github.com/Lidarr/Lidarr
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'AppFolder {path} is not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: The user set by PUID cannot write to the config folder.
    fix: 'Make PUID:PGID the owner of the host folder.'
    source: Lidarr/Lidarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | AppFolder /config is not writable
          lidarr-1 exited with code 1
  - match: 'Cannot create AppFolder, Access to the path {path} is denied'
    class: path-not-permitted
    object: '{path}'
    meaning: The config folder cannot be created.
    fix: 'Make PUID:PGID the owner of the host folder mounted at /config.'
    source: Lidarr/Lidarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | Cannot create AppFolder, Access to the path /config is denied
          lidarr-1 exited with code 1
  - match: 'This can happen if another instance of Lidarr is already running another application is using the same port (default: 8686) or the user has insufficient permissions'
    class: port-taken
    object: '8686'
    meaning: Port 8686 is already in use.
    fix: Use a different port for each application that shares the network namespace.
    source: Lidarr/Lidarr src/NzbDrone.Console/ConsoleApp.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | This can happen if another instance of Lidarr is already running another application is using the same port (default: 8686) or the user has insufficient permissions
          lidarr-1 exited with code 1
  - match: '{file} is corrupt. Please delete the config file and Lidarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file was truncated.
    fix: >-
      Copy config.xml, then correct its XML. Only if too much is missing, restore it from the Backups folder; changes
      since the backup are lost. Deleting the file loses the API key and the login.
    replaces-data: true
    source: Lidarr/Lidarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | /config/config.xml is corrupt. Please delete the config file and Lidarr will recreate it.
          lidarr-1 exited with code 1
      no-match:
        - '/data/main.db is corrupt. Please delete the config file and Lidarr will recreate it: No space left on device'
  - match: 'Lidarr does not have access to config file: {file}.'
    class: path-not-permitted
    object: '{file}'
    meaning: config.xml belongs to another user.
    fix: 'Make PUID:PGID the owner of the host folder mounted at /config, including its files.'
    source: Lidarr/Lidarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | Lidarr does not have access to config file: /config/config.xml.
          lidarr-1 exited with code 1
  - match: 'Database file: {file} is corrupt, restore from backup if available.'
    class: data-damaged
    object: '{file}'
    meaning: The SQLite database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: Lidarr/Lidarr src/NzbDrone.Core/Datastore/DbFactory.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | Database file: /config/lidarr.db is corrupt, restore from backup if available.
          lidarr-1 exited with code 1
      no-match:
        - 'Database file: /data/main.db is corrupt, restore from backup if available: Permission denied'
  - match: 'Failure to connect to Postgres DB, {count} retries remaining'
    class: connection-refused
    object: LIDARR__POSTGRES__HOST
    meaning: The PostgreSQL server does not answer yet.
    fix: Use its service name as host and wait for it with depends_on and a health check.
    source: Lidarr/Lidarr src/NzbDrone.Core/Datastore/DbFactory.cs @0501e615
  - match: 'Error creating main database{cause}'
    class: data-damaged
    object: lidarr.db
    meaning: The database is locked, damaged or newer; the inner exception tells which.
    fix: Keep /config off network shares. Continue only if the error says that the database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: Lidarr/Lidarr src/NzbDrone.Core/Datastore/DbFactory.cs @0501e615
    examples:
      match:
        - |
          lidarr-1  | Error creating main database: malformed database schema
          lidarr-1 exited with code 1
      no-match:
        - 'Error creating main database: No space left on device'
  - match: 'Logging database is corrupt, attempting to recreate it automatically'
    role: noise
    meaning: Only the log database is recreated; the music data is another file.
