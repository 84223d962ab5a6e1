product: sonarr
images: [lscr.io/linuxserver/sonarr, linuxserver/sonarr, ghcr.io/hotio/sonarr]
repository: https://github.com/Sonarr/Sonarr
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - role: ready
    match:
      - 'Application started'
  - match: 'AppFolder {path} is not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: The user set by PUID cannot write to the config folder.
    fix: Change the owner of the host folder to PUID:PGID.
    source: Sonarr/Sonarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | AppFolder /config is not writable
          sonarr-1 exited with code 1
  - match: 'Cannot create AppFolder, Access to the path {path} is denied'
    class: path-not-permitted
    object: '{path}'
    meaning: The config folder cannot be created or opened.
    fix: Change the owner of the mounted folder to PUID:PGID.
    source: Sonarr/Sonarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | Cannot create AppFolder, Access to the path /config is denied
          sonarr-1 exited with code 1
  - match: 'This can happen if another instance of Sonarr is already running another application is using the same port (default: 8989) or the user has insufficient permissions'
    class: port-taken
    object: '8989'
    meaning: Port 8989 is already in use.
    fix: With network_mode host or a shared VPN container, give each application its own port or stop the other one.
    source: Sonarr/Sonarr src/NzbDrone.Console/ConsoleApp.cs @49df353fa
  - match: '{file} is corrupt. Please delete the config file and Sonarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file was truncated, usually by a full disk or a hard stop.
    fix: >-
      Copy config.xml, then correct its XML. Only if too much is missing, restore it from the Backups folder; changes
      since the backup are lost. Deleting the file loses the API key and the login.
    replaces-data: true
    source: Sonarr/Sonarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | /config/config.xml is corrupt. Please delete the config file and Sonarr will recreate it.
          sonarr-1 exited with code 1
      no-match:
        - '/data/main.db is corrupt. Please delete the config file and Sonarr will recreate it: Permission denied'
  - match: '{file} is empty. Please delete the config file and Sonarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file has no content.
    fix: Free up disk space, then restore the empty file from a backup; changes since the backup are lost. Deleting the file instead resets the API key and the login.
    replaces-data: true
    source: Sonarr/Sonarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | /config/config.xml is empty. Please delete the config file and Sonarr will recreate it.
          sonarr-1 exited with code 1
      no-match:
        - '/data/main.db is empty. Please delete the config file and Sonarr will recreate it: No space left on device'
  - match: 'Error creating main database{cause}'
    class: data-damaged
    object: sonarr.db
    meaning: The database cannot be opened or migrated; the inner exception says whether it is locked, damaged or from a newer version.
    fix: >-
      Stop every other process that uses the file, and keep it off network shares. Continue only if the error says that
      the database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: Sonarr/Sonarr src/NzbDrone.Core/Datastore/DbFactory.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | Error creating main database: malformed database schema
          sonarr-1 exited with code 1
      no-match:
        - 'Error creating main database: Permission denied'
  - match: 'Error creating log database'
    class: data-damaged
    object: logs.db
    meaning: Only the log database cannot be opened.
    fix: >-
      Check that /config is writable and has free space. Only if the exception says that logs.db is corrupt, stop the
      container and move that file away with its -wal and -shm files; it holds old log lines.
    replaces-data: true
    source: Sonarr/Sonarr src/NzbDrone.Core/Datastore/DbFactory.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | Error creating log database
          sonarr-1 exited with code 1
      no-match:
        - 'Error creating log database: No space left on device'
  - match: 'Postgres MainDbConnectionString is set but LogDbConnectionString is not. Both must be set or neither.'
    class: setting-missing
    object: LogDbConnectionString
    meaning: Only one of the two databases is configured.
    fix: Set both.
    source: Sonarr/Sonarr src/NzbDrone.Core/Datastore/ConnectionStringFactory.cs @49df353fa
  - match: 'Unable to write PID file {file}'
    class: path-not-permitted
    object: '{file}'
    meaning: The config folder is read-only for the user.
    fix: Change the owner of the folder to PUID:PGID.
    source: Sonarr/Sonarr src/NzbDrone.Common/Processes/PidFileProvider.cs @49df353fa
    examples:
      match:
        - |
          sonarr-1  | Unable to write PID file /config/sonarr.pid
          sonarr-1 exited with code 1
  - match: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The folder belongs to another user.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: dotnet/runtime; linuxserver/docker-documentation docs/general/understanding-puid-and-pgid.md @002af3ee
  - match: 'Non-recoverable failure, waiting for user intervention...'
    role: noise
    meaning: Not the cause; it follows the fatal line and keeps the container alive.
