product: radarr
images: [lscr.io/linuxserver/radarr, linuxserver/radarr, ghcr.io/hotio/radarr]
repository: https://github.com/Radarr/Radarr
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
    source: Radarr/Radarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @1b9662d58
    examples:
      match:
        - |
          radarr-1  | AppFolder /config is not writable
          radarr-1 exited with code 1
  - match: 'This can happen if another instance of Radarr is already running another application is using the same port (default: 7878) or the user has insufficient permissions'
    class: port-taken
    object: '7878'
    meaning: Port 7878 is already in use.
    fix: Use a different port for each application that shares the network.
    source: Radarr/Radarr src/NzbDrone.Console/ConsoleApp.cs @1b9662d58
    examples:
      match:
        - |
          radarr-1  | This can happen if another instance of Radarr is already running another application is using the same port (default: 7878) or the user has insufficient permissions
          radarr-1 exited with code 1
  - match: '{file} is corrupt. Please delete the config file and Radarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file was truncated.
    fix: >-
      Copy config.xml, then correct its XML. Only if too much is missing, restore it from the Backups folder; changes
      since the backup are lost. Deleting the file loses the API key and the login.
    replaces-data: true
    source: Radarr/Radarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @1b9662d58
    examples:
      match:
        - |
          radarr-1  | /config/config.xml is corrupt. Please delete the config file and Radarr will recreate it.
          radarr-1 exited with code 1
      no-match:
        - '/data/main.db is corrupt. Please delete the config file and Radarr will recreate it: Permission denied'
  - match: 'Error creating main database{cause}'
    class: data-damaged
    object: radarr.db
    meaning: The database is locked, damaged or from a newer version; the inner exception says which.
    fix: Keep /config off network shares. Continue only if the error says that the database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: Radarr/Radarr src/NzbDrone.Core/Datastore/DbFactory.cs @1b9662d58
    examples:
      match:
        - |
          radarr-1  | Error creating main database: malformed database schema
          radarr-1 exited with code 1
      no-match:
        - 'Error creating main database: No space left on device'
  - match: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The folder belongs to another user.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: dotnet/runtime; linuxserver/docker-documentation docs/general/understanding-puid-and-pgid.md @002af3ee
