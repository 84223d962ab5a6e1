product: readarr
images: [lscr.io/linuxserver/readarr, linuxserver/readarr, ghcr.io/hotio/readarr]
ready:
  - 'Now listening on: http'
  - 'Application started. Press Ctrl+C to shut down.'
refuses:
  - says: 'AppFolder {path} is not writable'
    class: path-not-permitted
    object: '{path}'
    means: The user of PUID may not write the configuration folder.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Readarr/Readarr src/NzbDrone.Common/EnvironmentInfo/AppFolderFactory.cs @4fb62c07
  - says: 'Readarr does not have access to config file: {file}. Please fix permissions'
    class: path-not-permitted
    object: '{file}'
    means: The settings file belongs to another user.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Readarr/Readarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @4fb62c07
  - says: 'Database file: {file} is corrupt, restore from backup if available.'
    class: data-damaged
    object: '{file}'
    means: The database is damaged, mostly on a network disk.
    fix: Restore a copy from /config/Backups, and keep /config on a local disk.
    source: Readarr/Readarr src/NzbDrone.Core/Datastore/DbFactory.cs @4fb62c07
  - says: 'Please delete the config file and Readarr will recreate it.'
    class: data-damaged
    object: config.xml
    means: The settings file was cut off, often by a full disk.
    fix: Put back config.xml from the Backups folder; without it the API key and the login are made anew.
    source: Readarr/Readarr src/NzbDrone.Core/Configuration/ConfigFileProvider.cs @4fb62c07
  - says: 'Failure to connect to Postgres DB, {count} retries remaining'
    class: connection-refused
    object: READARR__POSTGRES__HOST
    means: PostgreSQL does not answer.
    fix: Start it first, and check its host in config.xml or the environment.
    source: Readarr/Readarr src/NzbDrone.Core/Datastore/DbFactory.cs @4fb62c07
harmless:
  - says: 'Logging database is corrupt, attempting to recreate it automatically'
    why: Only old log lines are lost.
data:
  - {path: /config, note: 'uid: PUID'}
