product: semaphore
images: [semaphoreui/semaphore, ansiblesemaphore/semaphore, public.ecr.aws/semaphore/pro/server]
repository: https://github.com/semaphoreui/semaphore
data:
  - {path: /var/lib/semaphore, uid: 1001, note: 'the database of bolt and sqlite'}
  - {path: /etc/semaphore, uid: 1001, note: 'config.json with the encryption keys'}
rules:
  - match: 'Server is running'
    role: ready
    any-program: true
  - match: 'Could not connect to database server. Exiting.'
    class: connection-refused
    object: SEMAPHORE_DB_HOST
    meaning: "Nothing answered at the database's address for half a minute."
    fix: Set SEMAPHORE_DB_HOST to the service name of the database, and SEMAPHORE_DB_PORT to its port in the container.
    source: semaphoreui/semaphore deployment/docker/server/server-wrapper @d4a27137
  - class: setting-invalid
    match:
      - 'Unknown database dialect: {dialect}'
      - 'Unsupported database dialect: {dialect}'
    object: SEMAPHORE_DB_DIALECT
    meaning: The database dialect is not recognized.
    fix: Set SEMAPHORE_DB_DIALECT to postgres, mysql, bolt or, in new versions, sqlite.
    source: semaphoreui/semaphore deployment/docker/server/server-wrapper @d4a27137
  - match: 'cannot decrypt access key, perhaps encryption key was changed'
    class: wrong-credentials
    object: SEMAPHORE_ACCESS_KEY_ENCRYPTION
    meaning: The stored keys were encrypted with a different key.
    fix: Set SEMAPHORE_ACCESS_KEY_ENCRYPTION back to the earlier value; it is also in the old config.json.
    source: semaphoreui/semaphore db/AccessKey.go @d4a27137
  - class: path-not-permitted
    match:
      - "Can't create Semaphore data path {path}."
      - "Can't create Semaphore config path {path}."
      - "Can't create Semaphore tmp path {path}."
    object: SEMAPHORE_DB_PATH
    meaning: The image's user (uid 1001) cannot write to a mounted folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1001:0 /var/lib/semaphore`'
    source: semaphoreui/semaphore deployment/docker/server/server-wrapper @d4a27137
  - match: 'Can not read configuration'
    class: file-missing
    object: config.json
    meaning: There is no configuration file at the expected path.
    fix: "Mount /etc/semaphore as a volume, or let the image's default command create the file."
    source: semaphoreui/semaphore db/factory/store.go @d4a27137
    examples:
      match:
        - |
          semaphore-1  | Can not read configuration
          semaphore-1 exited with code 1
  - match: 'database configuration not found'
    class: setting-missing
    meaning: The configuration names no database.
    fix: Set SEMAPHORE_DB_DIALECT and the settings that belong to it.
    source: semaphoreui/semaphore util/config.go @d4a27137
