product: lldap
images: [lldap/lldap, ghcr.io/lldap/lldap]
repository: https://github.com/lldap/lldap
data:
  - {path: /data}
rules:
  - role: ready
    match:
      - 'DB Cleanup Cron started'
      - 'Starting the API/web server on port'
  - match: 'The JWT secret must be initialized to a random string'
    class: setting-missing
    object: LLDAP_JWT_SECRET
    meaning: The secret for the web logins is missing.
    fix: Set LLDAP_JWT_SECRET to a long random string.
    source: lldap/lldap server/src/configuration.rs @9cc54ab0
  - match: 'The LDAP admin password must be initialized.'
    class: setting-missing
    object: LLDAP_LDAP_USER_PASS
    meaning: The first start needs a password for admin.
    fix: Set LLDAP_LDAP_USER_PASS to at least 8 characters.
    source: lldap/lldap server/src/main.rs @9cc54ab0
  - match: 'The private key encoding the passwords has changed since last successful startup.'
    class: setting-invalid
    object: LLDAP_KEY_SEED
    meaning: The key file or key seed has changed, so no password would match.
    fix: Put back the old LLDAP_KEY_SEED or the file server_key, and keep /data in a volume.
    source: lldap/lldap server/src/main.rs @9cc54ab0
  - match: 'A key_seed was given, but a key file already exists at `{file}`.'
    class: setting-invalid
    object: LLDAP_KEY_SEED
    meaning: The key that protects the passwords is configured in two ways.
    fix: 'Remove LLDAP_KEY_SEED where users exist already, so that {file} stays in use.'
    source: lldap/lldap server/src/configuration.rs @9cc54ab0
  - match: "The /data folder doesn't exist or cannot be written to."
    class: path-not-permitted
    object: /data
    meaning: The data folder cannot be written by the user of the container.
    fix: >-
      Make that user the owner of the host folder mounted at /data, or use a named volume. A new volume starts empty, so
      stop the container and copy any existing files into it.
    source: lldap/lldap docker-entrypoint.sh @9cc54ab0
    examples:
      match:
        - |
          lldap-1  | The /data folder doesn't exist or cannot be written to.
          lldap-1 exited with code 1
  - match: 'Restart the server without --force-update-private-key or --force-ldap-user-pass-reset to continue.'
    class: setting-invalid
    object: LLDAP_FORCE_LDAP_USER_PASS_RESET
    meaning: The reset is done and its option must be removed.
    fix: Remove LLDAP_FORCE_UPDATE_PRIVATE_KEY and LLDAP_FORCE_LDAP_USER_PASS_RESET and start again.
    source: lldap/lldap server/src/main.rs @9cc54ab0
  - match: 'DB version downgrading is not supported'
    class: data-version
    object: users.db
    meaning: A newer LLDAP has written this database.
    fix: >-
      Use the newer image again. To downgrade instead, stop the container, copy its whole data folder, and back up any
      separate database. Then restore the pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: lldap/lldap crates/sql-backend-handler/src/sql_migrations.rs @9cc54ab0
    examples:
      match:
        - |
          lldap-1  | DB version downgrading is not supported
          lldap-1 exited with code 1
      no-match:
        - 'DB version downgrading is not supported: Permission denied'
  - match: '[entrypoint] Config file is not readable.'
    class: path-not-permitted
    object: /data/lldap_config.toml
    meaning: The settings file belongs to another user.
    fix: "Make the container's UID:GID the owner of /data, including its files."
    source: lldap/lldap docker-entrypoint.sh @9cc54ab0
    examples:
      match:
        - |
          lldap-1  | [entrypoint] Config file is not readable.
          lldap-1 exited with code 1
  - match: 'Could not find an admin user, trying to create the user "admin"'
    role: noise
    meaning: Normal at the first start.
  - match: 'WARNING: Unknown environment variable'
    role: noise
    meaning: It is ignored; perhaps a typo.
  - match: 'WARNING: A key_seed was given, we will ignore the key_file'
    role: noise
    meaning: As configured.
