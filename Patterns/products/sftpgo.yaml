product: sftpgo
images: [drakkan/sftpgo, ghcr.io/drakkan/sftpgo]
repository: https://github.com/drakkan/sftpgo
data:
  - {path: /srv/sftpgo, uid: 1000, note: 'files of the users'}
  - {path: /var/lib/sftpgo, uid: 1000, note: 'host keys and the SQLite database'}
rules:
  - match: 'server listener registered, address'
    role: ready
  - match: 'error creating host key "{file}": {cause}'
    class: path-not-permitted
    object: '/var/lib/sftpgo'
    meaning: The home folder cannot be written, so it cannot keep its SSH keys.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /var/lib/sftpgo /srv/sftpgo`'
    source: drakkan/sftpgo internal/sftpd/server.go @42f7a4d4
  - match: 'database schema version {version} is newer than the supported one: {supported}'
    class: data-version
    meaning: The database was written by a newer version.
    fix: Use the newer image, or first run sftpgo revertprovider with that image. Back up the database beforehand.
    source: drakkan/sftpgo internal/dataprovider/pgsql.go @42f7a4d4
    examples:
      match:
        - |
          sftpgo-1  | database schema version 32 is newer than the supported one: 29
  - match: 'database query error, did you forgot to run the "initprovider" command?'
    class: database-not-prepared
    object: initprovider
    meaning: The tables are missing and are not created at startup.
    fix: Run sftpgo initprovider once, or set SFTPGO_DATA_PROVIDER__UPDATE_MODE=0.
    source: drakkan/sftpgo internal/dataprovider/sqlcommon.go @42f7a4d4
  - match: 'error initializing data provider: {cause}'
    class: connection-refused
    object: SFTPGO_DATA_PROVIDER__HOST
    meaning: The database cannot be opened.
    fix: Check SFTPGO_DATA_PROVIDER__HOST, name and password, and wait for the database.
    source: drakkan/sftpgo internal/service/service.go @42f7a4d4
  - match: 'error parsing configuration file: {cause}'
    class: setting-invalid
    object: sftpgo.json
    meaning: The configuration file is not valid.
    fix: Correct what the line names.
    source: drakkan/sftpgo internal/config/config.go @42f7a4d4
  - class: port-taken
    match:
      - 'could not start SFTP server: {cause}'
      - 'could not start HTTP server: {cause}'
      - 'could not start FTP server: {cause}'
      - 'could not start WebDAV server: {cause}'
    meaning: One of the servers cannot listen.
    fix: Give it a free port above 1024, or correct its certificate if the line names one.
    source: drakkan/sftpgo internal/service/service.go @42f7a4d4
  - match: 'unable to load initial data: {cause}'
    class: file-missing
    meaning: The initial data file is missing or invalid.
    fix: Correct SFTPGO_LOADDATA_FROM, or remove it after the first start.
    source: drakkan/sftpgo internal/service/service.go @42f7a4d4
