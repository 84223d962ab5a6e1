product: readarr
images: [lscr.io/linuxserver/readarr, linuxserver/readarr, ghcr.io/hotio/readarr]
repository: https://github.com/Readarr/Readarr
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'AppFolder {path} is not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: The user set by PUID cannot write to the configuration folder.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Readarr/Readarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @4fb62c07
  - match: 'Readarr does not have access to config file: {file}. Please fix permissions'
    class: path-not-permitted
    object: '{file}'
    meaning: The settings file belongs to another user.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Readarr/Readarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @4fb62c07
  - match: 'Database file: {file} is corrupt, restore from backup if available.'
    class: data-damaged
    object: '{file}'
    meaning: The database is damaged, usually on a network disk.
    fix: Keep /config on a local disk.
    procedure: sqlite-rescue
    replaces-data: true
    source: Readarr/Readarr src/NzbDrone.Core/Datastore/DbFactory.cs @4fb62c07
    examples:
      match:
        - |
          readarr-1  | Database file: /config/readarr.db is corrupt, restore from backup if available.
          readarr-1 exited with code 1
      no-match:
        - 'Database file: /data/main.db is corrupt, restore from backup if available: Permission denied'
  - match: 'Please delete the config file and Readarr will recreate it.'
    class: data-damaged
    object: config.xml
    meaning: The settings file was truncated, often by a full disk.
    fix: >-
      Copy config.xml, then correct its XML. Only if too much is missing, restore it from the Backups folder; changes
      since the backup are lost. Deleting the file loses the API key and the login.
    replaces-data: true
    source: Readarr/Readarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @4fb62c07
    examples:
      match:
        - |
          readarr-1  | /config/config.xml is corrupt. Please delete the config file and Readarr will recreate it.
          readarr-1 exited with code 1
      no-match:
        - 'Please delete the config file and Readarr will recreate it: No space left on device'
  - match: 'Failure to connect to Postgres DB, {count} retries remaining'
    class: connection-refused
    object: READARR__POSTGRES__HOST
    meaning: PostgreSQL does not answer.
    fix: Start it first, and check its host in config.xml or the environment.
    source: Readarr/Readarr src/NzbDrone.Core/Datastore/DbFactory.cs @4fb62c07
  - match: 'Logging database is corrupt, attempting to recreate it automatically'
    role: noise
    meaning: Only old log lines are lost.
