product: vaultwarden
images: [vaultwarden/server, ghcr.io/dani-garcia/vaultwarden]
repository: https://github.com/dani-garcia/vaultwarden
data:
  - {path: /data}
rules:
  - match: 'Rocket has launched from http://{}:'
    role: ready
  - match: "DOMAIN variable needs to contain the protocol (http, https). Use 'http[s]://bw.example.com' instead of 'bw.example.com'"
    class: setting-invalid
    object: DOMAIN
    meaning: The address has no http:// or https://.
    fix: Set DOMAIN=https://vault.example.com, with https:// in front.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - match: 'No persistent volume!'
    class: setting-missing
    object: /data
    meaning: /data is not mounted, so the vault would be lost with the container.
    fix: Copy /data out of the container if it has a vault. Then mount a named volume or a folder there, with that copy.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - match: "Data folder '{folder}' doesn't exist."
    class: file-missing
    object: '{folder}'
    meaning: The data folder is not in the container.
    fix: Mount the volume at /data or correct DATA_FOLDER.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - match: "Error creating private key '{path}'"
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder cannot be written.
    fix: Make the container's user the owner of the folder, and do not mount it read-only.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
    examples:
      match:
        - |
          vaultwarden-1  | Error creating private key 'data/rsa_key.pem'
          vaultwarden-1 exited with code 1
  - match: 'Error creating database pool: {cause}'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database cannot be opened after several tries.
    fix: Check DATABASE_URL and that the database service is up; percent-encode special characters of the password.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - match: '`DATABASE_URL` does not match any known database scheme (mysql://, postgresql://, sqlite://)'
    class: setting-invalid
    object: DATABASE_URL
    meaning: The address has an unknown scheme, often because of quotes in the env file.
    fix: Write it without quotes and with the right scheme.
    source: dani-garcia/vaultwarden src/db/mod.rs @1.37.2
  - match: 'Error running migrations{cause}'
    class: data-version
    meaning: The schema cannot be brought up to date.
    source: dani-garcia/vaultwarden src/db/mod.rs @1.37.2
  - match: "The configured Argon2 PHC in `ADMIN_TOKEN` is invalid: '{}'"
    class: setting-invalid
    object: ADMIN_TOKEN
    meaning: The dollar signs of the hash were read as variables.
    fix: Put the token in single quotes, so that nothing replaces a $. In a compose file, double each $ instead.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
    examples:
      match:
        - "The configured Argon2 PHC in `ADMIN_TOKEN` is invalid: 'salt invalid: value too short'"
  - match: 'All Duo options need to be set for global Duo support'
    class: setting-missing
    object: DUO_*
    meaning: Duo is only partly configured.
    fix: Set all its values or none.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - match: 'Both `SMTP_HOST` and `SMTP_FROM` need to be set for email support without `USE_SENDMAIL`'
    class: setting-missing
    object: SMTP_FROM
    meaning: Only one of the two mail settings is given.
    fix: Set both or none.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - match: 'Unable to write to log file'
    class: path-not-permitted
    object: LOG_FILE
    meaning: The log file cannot be opened.
    fix: Set LOG_FILE to a path below /data.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - match: "Web vault is not found at '{folder}'."
    class: file-missing
    object: '{folder}'
    meaning: The web files are hidden by a mount.
    fix: Do not mount over that folder, or set WEB_VAULT_ENABLED to false.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - match: 'You are using a plain text `ADMIN_TOKEN` which is insecure.'
    role: noise
    meaning: It works; a hash is better.
  - match: '`ADMIN_TOKEN` is enabled but has an empty value, so the admin page will be disabled.'
    role: noise
    meaning: The admin page is disabled; the vault is not affected.
  - match: 'plain text `ADMIN_TOKEN` which is insecure'
    role: noise
    meaning: This is a security notice; the server still runs.
  - match: 'PASSWORD_ITERATIONS should be at least 100000 or higher'
    class: setting-invalid
    object: PASSWORD_ITERATIONS
    meaning: Since version 1.28, the server refuses fewer than 100000 iterations for its password hashes.
    fix: >-
      Set PASSWORD_ITERATIONS=600000; existing accounts are updated at their next login. A value in /data/config.json
      takes precedence over the variable.
    versions: ">=1.28.0"
    source: dani-garcia/vaultwarden src/config.rs @1.37.2; dani-garcia/vaultwarden#3389
    examples:
      match:
        - |
          vaultwarden-1  | Error loading config:
          vaultwarden-1  |   PASSWORD_ITERATIONS should be at least 100000 or higher. The default is 600000!
          vaultwarden-1 exited with code 1
  - match: 'Unrecognized experimental client feature flags: {flags}'
    unless: '[WARNING] Unrecognized experimental'
    class: setting-invalid
    object: EXPERIMENTAL_CLIENT_FEATURE_FLAGS
    meaning: >-
      A feature flag is misspelt, or this version no longer has it. Versions 1.30.2 to 1.35.4 do not start with such a
      flag.
    fix: >-
      Remove the flags that the line names from EXPERIMENTAL_CLIENT_FEATURE_FLAGS. A value in /data/config.json takes
      precedence over the variable.
    versions: ">=1.30.2"
    source: dani-garcia/vaultwarden src/config.rs @1.35.0
    examples:
      match:
        - |
          vaultwarden-1  | Error loading config:
          vaultwarden-1  |   Unrecognized experimental client feature flags: ["fido2-vault-credentials"].
          vaultwarden-1 exited with code 1
      no-match:
        - '[WARNING] Unrecognized experimental client feature flags: ["fido2-vault-credentials"].'
  - match: 'SMTP_FROM ''{address}'' is not a valid email address'
    class: setting-invalid
    object: SMTP_FROM
    meaning: Since version 1.33, the sender must be a valid email address.
    fix: Set SMTP_FROM to a complete email address. A value in /data/config.json takes precedence over the variable.
    versions: ">=1.33.0"
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
    examples:
      match:
        - |
          vaultwarden-1  | Error loading config:
          vaultwarden-1  |   SMTP_FROM 'vault' is not a valid email address
          vaultwarden-1 exited with code 1
  - match: 'LOG_LEVEL should follow the format info,vaultwarden'
    class: setting-invalid
    object: LOG_LEVEL
    meaning: The log level is not one that the server knows.
    fix: Set LOG_LEVEL to trace, debug, info, warn, error or off, without quotes.
    versions: ">=1.32.0"
    source: dani-garcia/vaultwarden src/main.rs @1.37.2; wiki, Logging
    examples:
      match:
        - |
          vaultwarden-1  | Error: LOG_LEVEL should follow the format info,vaultwarden::api::icons=debug, invalid: warning
          vaultwarden-1 exited with code 1
  - match: 'Misconfigured Push Notification service'
    class: setting-missing
    object: PUSH_INSTALLATION_ID
    meaning: Push notifications are enabled without an installation id or key.
    fix: Set PUSH_INSTALLATION_ID and PUSH_INSTALLATION_KEY to the values from https://bitwarden.com/host.
    versions: ">=1.29.0"
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
    examples:
      match:
        - |
          vaultwarden-1  | Error loading config:
          vaultwarden-1  |   Misconfigured Push Notification service
          vaultwarden-1 exited with code 1
  - match: 'SQLite database directory `{folder}` does not exist or is not a directory'
    class: file-missing
    object: '{folder}'
    meaning: The folder in DATABASE_URL is not in the container.
    fix: >-
      Mount the volume that holds the vault there, or correct DATABASE_URL. For a database server, write the URL without
      quotes.
    versions: ">=1.27.0"
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
    examples:
      match:
        - |
          vaultwarden-1  | Error loading config:
          vaultwarden-1  |   SQLite database directory `/vault` does not exist or is not a directory
          vaultwarden-1 exited with code 1
  - match: 'does not match any known database scheme (mysql://, postgresql://, sqlite://) and no existing SQLite database was found at ''{url}'''
    class: setting-invalid
    object: DATABASE_URL
    meaning: Since version 1.37, a DATABASE_URL without a known scheme must be the path of an existing SQLite file.
    fix: >-
      If you have a vault, check that its volume is mounted and that DATABASE_URL has no quotes or typing errors. Only
      for a new, empty vault, put sqlite:// before the path.
    versions: ">=1.37.0"
    source: dani-garcia/vaultwarden src/db/mod.rs @1.37.2; dani-garcia/vaultwarden#7061
    examples:
      match:
        - |
          vaultwarden-1  | Error loading config:
          vaultwarden-1  |   `DATABASE_URL` does not match any known database scheme (mysql://, postgresql://, sqlite://) and no existing SQLite database was found at '/data/vault.db'. If you intend to use SQLite, use an explicit `sqlite://` scheme in your `DATABASE_URL`.
          vaultwarden-1 exited with code 1
  - match:
      - 'Error running migrations: QueryError(DieselMigrationName{}Foreign key constraint is incorrectly formed'
      - 'Error running migrations: QueryError(DieselMigrationName{}in foreign key constraint {} are incompatible'
      - 'Error running migrations: QueryError(DieselMigrationName{}Cannot add or update a child row'
    class: data-version
    meaning: >-
      A migration cannot add a foreign key, usually because the MariaDB or MySQL database and its tables differ in
      collation.
    fix: >-
      Make a dump of the database first. Then convert the database and all its tables to utf8mb4 with the collation
      utf8mb4_unicode_ci, as the page "Using the MariaDB (MySQL) Backend" of the wiki describes, and start the new
      version again.
    source: >-
      dani-garcia/vaultwarden wiki, Using the MariaDB (MySQL) Backend; dani-garcia/vaultwarden#3038, #3820, #4115 and
      #6602
    examples:
      match:
        - '[2026-01-05 10:00:00.000][panic][ERROR] thread ''main'' panicked at ''Error running migrations: QueryError(DieselMigrationName { name: "2024-03-06-170000_add_sso_users", version: MigrationVersion("20240306170000") }, DatabaseError(Unknown, "Can''t create table `vault`.`sso_users` (errno: 150 \"Foreign key constraint is incorrectly formed\")"))'': src/db/mod.rs:471'
        - '[2026-01-05 10:00:00.000][panic][ERROR] thread ''main'' panicked at ''Error running migrations: QueryError(DieselMigrationName { name: "2023-06-17-200424_create_auth_requests_table", version: MigrationVersion("20230617200424") }, DatabaseError(Unknown, "Referencing column ''user_uuid'' and referenced column ''uuid'' in foreign key constraint ''auth_requests_ibfk_1'' are incompatible."))'': src/db/mod.rs:471'
  - match: 'Failed to turn on WAL'
    class: data-locked
    object: ENABLE_DB_WAL
    meaning: SQLite cannot use its write-ahead log, which many network file systems do not support.
    fix: >-
      Stop the container and copy the whole data folder, including db.sqlite3-wal. If it is on a network share, mount a
      copy on a local disk. Otherwise check that the folder is writable and that no other container uses it.
    source: dani-garcia/vaultwarden wiki, Running without WAL enabled; src/db/mod.rs @1.37.2
    examples:
      match:
        - |
          vaultwarden-1  | [2026-01-05 10:00:00.000][panic][ERROR] thread 'main' panicked at 'Failed to turn on WAL: DatabaseError(Unknown, "database is locked")': src/db/mod.rs:471
          vaultwarden-1 exited with code 1
  - match: 'SMTP {}error: {}No compatible authentication mechanism was found'
    class: protocol-mismatch
    object: SMTP_SECURITY
    meaning: Vaultwarden tries to log in, but the mail server offers no login on this connection.
    fix: >-
      Most mail servers offer a login only over TLS: set SMTP_SECURITY=starttls with port 587, or force_tls with port
      465. For a relay that takes no login, remove SMTP_USERNAME and SMTP_PASSWORD, also on the admin page.
    source: dani-garcia/vaultwarden#1892; dani-garcia/vaultwarden#2606; dani-garcia/vaultwarden#6082
    examples:
      match:
        - '[2026-01-05 10:00:00.000][vaultwarden::mail][ERROR] SMTP client error: No compatible authentication mechanism was found'
  - match: 'Failed to contact token endpoint: {}Invalid JSON web token: found 5 parts'
    class: protocol-mismatch
    meaning: The identity provider encrypts its tokens, which Vaultwarden cannot read.
    fix: >-
      In the identity provider's settings for Vaultwarden, leave the encryption key empty. Keep the signing key, and use
      HTTPS between the two.
    versions: ">=1.35.0"
    source: >-
      dani-garcia/vaultwarden wiki, Enabling SSO support using OpenId Connect, as translated in
      wcjxixi/Vaultwarden-Wiki-Chn @3975d99
    examples:
      match:
        - '[2026-01-05 10:00:00.000][vaultwarden::sso_client][ERROR] Failed to contact token endpoint: Parse(Error { original: Error("Invalid JSON web token: found 5 parts") })'
  - match: 'Failed to discover OpenID provider: Failed to parse server response'
    class: setting-invalid
    object: SSO_AUTHORITY
    meaning: The identity provider did not return a usable OpenID configuration.
    fix: >-
      Check that SSO_AUTHORITY, followed by /.well-known/openid-configuration, returns the configuration. If that lists
      HS256 in place of RS256, select a signing key in the provider.
    versions: ">=1.35.0"
    source: >-
      dani-garcia/vaultwarden wiki, Enabling SSO support using OpenId Connect, as translated in
      wcjxixi/Vaultwarden-Wiki-Chn @3975d99; src/sso_client.rs @1.37.2
    examples:
      match:
        - '[2026-01-05 10:00:00.000][vaultwarden::sso_client][ERROR] Failed to discover OpenID provider: Failed to parse server response'
