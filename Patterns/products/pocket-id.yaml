product: pocket-id
images: [ghcr.io/pocket-id/pocket-id, pocketid/pocket-id, stonith404/pocket-id]
repository: https://github.com/pocket-id/pocket-id
data:
  - {path: /app/data, note: 'PUID and PGID change the owner'}
rules:
  - match: 'Server listening'
    role: ready
    any-program: true
  - match: 'ENCRYPTION_KEY must be at least 16 bytes long'
    class: setting-missing
    object: ENCRYPTION_KEY
    meaning: The key that protects secrets in the database is not set or is too short.
    fix: >-
      For an existing database, set ENCRYPTION_KEY to the old key. Otherwise set it to the output of openssl rand
      -base64 32 and keep it.
    source: pocket-id/pocket-id backend/internal/common/env_config.go @d258d952
    examples:
      match:
        - |
          pocket-id-1  | ENCRYPTION_KEY must be at least 16 bytes long
          pocket-id-1 exited with code 1
  - match: "it appears that there's already one instance of Pocket ID running"
    class: data-locked
    meaning: Another container holds the lock in the same database, or one was killed a moment ago.
    fix: Run only one container on this database; after a hard stop wait a minute and start it again.
    source: pocket-id/pocket-id backend/internal/bootstrap @d258d952
  - class: setting-invalid
    match:
      - 'APP_URL is not a valid URL'
      - 'APP_URL must not contain a path'
    object: APP_URL
    meaning: 'The public address is not of the form https://id.example.com.'
    fix: 'Set APP_URL with https:// in front and nothing after the host name.'
    source: pocket-id/pocket-id backend/internal/common/env_config.go @d258d952
  - match: 'failed to load signing key using old encryption key'
    class: data-version
    object: ENCRYPTION_KEY
    meaning: The stored keys were written with another encryption key.
    fix: Set ENCRYPTION_KEY back to the value that the database was made with.
    source: pocket-id/pocket-id backend/internal/cmds @d258d952
  - match: "invalid LOCAL_IPV6_RANGES '{value}'"
    class: setting-invalid
    object: LOCAL_IPV6_RANGES
    meaning: The list holds something that is not an IPv6 range.
    fix: 'Write ranges such as fd00::/8, with commas between them.'
    source: pocket-id/pocket-id backend/internal/common/env_config.go @d258d952
  - match: 'TLS_CERT_FILE not found'
    class: file-missing
    object: TLS_CERT_FILE
    meaning: The certificate file is not in the container.
    fix: Mount the file and give its path inside the container.
    source: pocket-id/pocket-id backend/internal/common/env_config.go @d258d952
