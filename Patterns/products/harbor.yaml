product: harbor
images: [goharbor/harbor-core, goharbor/harbor-portal, goharbor/harbor-db, goharbor/harbor-jobservice, goharbor/registry-photon, goharbor/nginx-photon, goharbor/prepare]
repository: https://github.com/goharbor/harbor
data:
  - {path: /data}
rules:
  - match: '----Harbor has been installed and started successfully.----'
    role: ready
  - match: 'failed to initialize database: {cause}'
    class: connection-refused
    object: postgresql
    meaning: The core service cannot reach or log in to its database.
    fix: Look at the harbor-db container first; with an external database check external_database in harbor.yml and run prepare again.
    source: goharbor/harbor src/core/main.go @c50c7ddd6e
  - match: 'failed to migrate the database, error: {cause}'
    class: data-version
    meaning: The schema could not be migrated to this version, as after a skipped version or an interrupted upgrade.
    fix: Read the reason in the line, back up the database before you change it, and upgrade in the order of the releases.
    source: goharbor/harbor src/core/main.go @c50c7ddd6e
  - match: 'failed to get database configuration: {cause}'
    class: setting-invalid
    object: POSTGRESQL_HOST
    meaning: The database settings in the core environment cannot be used.
    fix: Correct harbor.yml and run prepare, not the generated env files.
    source: goharbor/harbor src/core/main.go @c50c7ddd6e
  - match: 'failed to load config: {cause}'
    class: setting-invalid
    meaning: The stored configuration cannot be read from the database.
    fix: 'Correct what the rest of the line names, and look at the log of the database. Keep the secretkey file: it decrypts stored passwords.'
    source: goharbor/harbor src/core/main.go @c50c7ddd6e
  - match: 'failed to initialize cache: {cause}'
    class: connection-refused
    object: redis
    meaning: Core does not reach Redis.
    fix: Start the redis service first, or correct external_redis in harbor.yml.
    source: goharbor/harbor src/core/main.go @c50c7ddd6e
  - match: 'Please specify hostname'
    class: setting-missing
    object: hostname
    meaning: harbor.yml has no hostname.
    fix: Set hostname to the name that clients use.
    source: goharbor/harbor make/photon/prepare/utils/configs.py @c50c7ddd6e
  - match: '127.0.0.1 can not be the hostname'
    class: setting-invalid
    object: hostname
    meaning: The loopback address was given as hostname.
    fix: Set a name or address that other machines reach.
    source: goharbor/harbor make/photon/prepare/utils/configs.py @c50c7ddd6e
  - match: 'The protocol is https but attribute ssl_cert is not set'
    class: setting-missing
    object: https.certificate
    meaning: The https part is active, but no certificate is given.
    fix: Set certificate and private_key in the https section.
    source: goharbor/harbor make/photon/prepare/utils/configs.py @c50c7ddd6e
    examples:
      match:
        - |
          harbor-1  | The protocol is https but attribute ssl_cert is not set
          harbor-1 exited with code 1
  - match: "secret key's length has to be 16 chars, current length: {length}"
    class: setting-invalid
    object: secretkey
    meaning: The secret key file is not 16 characters long.
    fix: Restore the right key file; a new one is fine only for an empty installation.
    source: goharbor/harbor make/photon/prepare/utils/cert.py @c50c7ddd6e
  - match: 'Need to upgrade docker-compose package to 1.18.0+.'
    class: engine
    object: docker-compose
    meaning: Compose on the host is too old for the installer.
    fix: Install the Compose plugin.
    source: goharbor/harbor make/common.sh @c50c7ddd6e
  - match: 'Please do NOT set --with-notary, as notary has been deprecated and removed.'
    role: noise
    meaning: Only the help text of the installer.
