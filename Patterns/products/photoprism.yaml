product: photoprism
images: [photoprism/photoprism]
repository: https://github.com/photoprism/photoprism
data:
  - {path: /photoprism/storage}
  - {path: /photoprism/originals, read: true}
rules:
  - match: 'server: listening on {} [{}]'
    role: ready
  - match: 'config: database not connected'
    class: connection-refused
    object: PHOTOPRISM_DATABASE_SERVER
    meaning: The database did not answer.
    fix: Start MariaDB first and use its service name and port 3306.
    source: photoprism/photoprism internal/config/config_db.go @382ffa899
  - match: 'config: MariaDB {version} is not supported, see {address}'
    class: data-version
    object: '{version}'
    meaning: MariaDB is too old for this PhotoPrism.
    fix: Back up the database first. Choose the newer MariaDB tag of the example, with MARIADB_AUTO_UPGRADE set.
    source: photoprism/photoprism internal/config/config_db.go @382ffa899
    examples:
      match:
        - |
          photoprism-1  | config: MariaDB 10.3.39 is not supported, see https://docs.photoprism.app/getting-started/#databases
          photoprism-1 exited with code 1
  - match: 'config: MySQL {version} is not supported, see {address}'
    class: data-version
    object: '{version}'
    meaning: Only new MySQL versions are accepted.
    fix: Back up the database first. Use the supported MySQL version, or load a dump into MariaDB on a new volume.
    source: photoprism/photoprism internal/config/config_db.go @382ffa899
    examples:
      match:
        - |
          photoprism-1  | config: MySQL 5.7.44 is not supported, see https://docs.photoprism.app/getting-started/#databases
          photoprism-1 exited with code 1
  - match: 'config: {memory} of memory detected, {needed} GB required'
    class: out-of-memory
    object: '{memory}'
    meaning: The machine or the container has less memory than the minimum.
    fix: Give more memory or remove the limit; add swap on small machines.
    source: photoprism/photoprism internal/config/config.go @382ffa899
  - match: 'config: originals and storage folder must be different directories'
    class: setting-invalid
    object: PHOTOPRISM_STORAGE_PATH
    meaning: Both mounts point to the same folder.
    fix: Mount two different folders.
    source: photoprism/photoprism internal/config/config.go @382ffa899
  - match: 'found a {file} file in the originals path'
    class: setting-invalid
    object: /photoprism/originals
    meaning: The originals folder is marked as a storage folder.
    fix: Swap the two mounts back to where they belong.
    source: photoprism/photoprism internal/config/config_storage.go @382ffa899
  - match: 'failed to create the directory {path}, check configuration and permissions'
    class: path-not-permitted
    object: '{path}'
    meaning: The container's user may not write there.
    fix: 'Change the owner of the folder to the uid set in PHOTOPRISM_UID or in user: in the compose file.'
    source: photoprism/photoprism internal/config/error.go @382ffa899
    examples:
      match:
        - |
          photoprism-1  | failed to create the directory /photoprism/storage, check configuration and permissions
          photoprism-1 exited with code 1
  - match: 'directory path {path} is a file, please check your configuration'
    class: file-missing
    object: '{path}'
    meaning: A file was mounted where a folder must be.
    fix: Mount a folder.
    source: photoprism/photoprism internal/config/error.go @382ffa899
  - match: 'server port must be a number between 1 and 65535'
    class: setting-invalid
    object: PHOTOPRISM_HTTP_PORT
    meaning: The port is not a valid number.
    fix: Set a plain number.
    source: photoprism/photoprism internal/commands/start.go @382ffa899
  - match: 'config: password required to initialize {user} account'
    class: setting-missing
    object: PHOTOPRISM_ADMIN_PASSWORD
    meaning: No admin account is made, so nobody can log in.
    fix: Set PHOTOPRISM_ADMIN_PASSWORD (8 characters or more) before the first start.
    source: photoprism/photoprism internal/config/config_db.go @382ffa899
  - match: 'init: updating filesystem permissions'
    role: noise
    meaning: The first start sets file ownership, which can take a long time on a big library.
