product: radarr
images: [lscr.io/linuxserver/radarr, linuxserver/radarr, ghcr.io/hotio/radarr]
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - role: ready
    match:
      - 'Application started'
  - match: 'AppFolder {path} is not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: The user of PUID may not write to the config folder.
    fix: Give the host folder to PUID:PGID.
    source: Radarr/Radarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @1b9662d58
  - match: 'This can happen if another instance of Radarr is already running another application is using the same port (default: 7878) or the user has insufficient permissions'
    class: port-taken
    object: '7878'
    meaning: Port 7878 is already in use.
    fix: Give each application of a shared network its own port.
    source: Radarr/Radarr src/NzbDrone.Console/ConsoleApp.cs @1b9662d58
  - match: '{file} is corrupt. Please delete the config file and Radarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file was truncated.
    fix: Put back config.xml from the Backups folder; deleting it loses the API key and the login.
    source: Radarr/Radarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @1b9662d58
  - match: 'Error creating main database{cause}'
    class: data-damaged
    object: radarr.db
    meaning: The database is locked, damaged or newer; the inner exception tells which.
    fix: Keep /config off network shares; restore a backup if it is malformed.
    source: Radarr/Radarr src/NzbDrone.Core/Datastore/DbFactory.cs @1b9662d58
  - match: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The folder belongs to another user.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: dotnet/runtime; linuxserver/docker-documentation docs/general/understanding-puid-and-pgid.md @002af3ee
