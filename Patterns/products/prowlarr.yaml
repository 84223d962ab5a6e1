product: prowlarr
images: [lscr.io/linuxserver/prowlarr, linuxserver/prowlarr, ghcr.io/hotio/prowlarr]
repository: https://github.com/Prowlarr/Prowlarr
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - role: ready
    match:
      - 'Application started'
  - match: 'AppFolder {path} is not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: The user set in PUID has no permission to write to the config folder.
    fix: Change the owner of the host folder to PUID:PGID.
    source: Prowlarr/Prowlarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @0ffcfccf1
    examples:
      match:
        - |
          prowlarr-1  | AppFolder /config is not writable
          prowlarr-1 exited with code 1
  - match: 'This can happen if another instance of Prowlarr is already running another application is using the same port (default: 9696) or the user has insufficient permissions'
    class: port-taken
    object: '9696'
    meaning: Port 9696 is already in use.
    fix: Give each application of a shared network its own port.
    source: Prowlarr/Prowlarr src/NzbDrone.Console/ConsoleApp.cs @0ffcfccf1
  - match: '{file} is corrupt. Please delete the config file and Prowlarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file was truncated.
    fix: >-
      Copy config.xml, then correct its XML. Only if too much is missing, restore it from the Backups folder; changes
      since the backup are lost. Deleting the file loses the API key and the login.
    replaces-data: true
    source: Prowlarr/Prowlarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @0ffcfccf1
    examples:
      match:
        - |
          prowlarr-1  | /config/config.xml is corrupt. Please delete the config file and Prowlarr will recreate it.
          prowlarr-1 exited with code 1
      no-match:
        - '/data/main.db is corrupt. Please delete the config file and Prowlarr will recreate it: Permission denied'
  - match: 'Error creating main database{cause}'
    class: data-damaged
    object: prowlarr.db
    meaning: The database is locked, damaged or from a newer version.
    fix: Keep /config off network shares. Continue only if the error says that the database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: Prowlarr/Prowlarr src/NzbDrone.Core/Datastore/DbFactory.cs @0ffcfccf1
    examples:
      match:
        - |
          prowlarr-1  | Error creating main database: malformed database schema
          prowlarr-1 exited with code 1
      no-match:
        - 'Error creating main database: No space left on device'
  - match: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The folder belongs to another user.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: dotnet/runtime; linuxserver/docker-documentation docs/general/understanding-puid-and-pgid.md @002af3ee
