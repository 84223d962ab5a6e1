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
