product: vaultwarden
images: [vaultwarden/server, ghcr.io/dani-garcia/vaultwarden]
ready:
  - 'Rocket has launched from http://{}:'
refuses:
  - says: "DOMAIN variable needs to contain the protocol (http, https). Use 'http[s]://bw.example.com' instead of 'bw.example.com'"
    class: setting-invalid
    object: DOMAIN
    means: The address has no http:// or https://.
    fix: Set DOMAIN=https://vault.example.com, with https:// in front.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - says: 'No persistent volume!'
    class: setting-missing
    object: /data
    means: /data is not mounted, so the vault would be lost with the container.
    fix: Mount a named volume or a folder at /data.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - says: "Data folder '{folder}' doesn't exist."
    class: file-missing
    object: '{folder}'
    means: The data folder is not in the container.
    fix: Mount the volume at /data or correct DATA_FOLDER.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - says: "Error creating private key '{path}'"
    class: path-not-permitted
    object: '{path}'
    means: The data folder cannot be written.
    fix: Give the folder to the user of the container, and do not mount it read-only.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - says: 'Error creating database pool: {cause}'
    class: connection-refused
    object: DATABASE_URL
    means: The database cannot be opened after several tries.
    fix: Check DATABASE_URL and that the database service is up; percent-encode special characters of the password.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
  - says: '`DATABASE_URL` does not match any known database scheme (mysql://, postgresql://, sqlite://)'
    class: setting-invalid
    object: DATABASE_URL
    means: The address has an unknown beginning, often because of quotes in the env file.
    fix: Write it without quotes and with the right scheme.
    source: dani-garcia/vaultwarden src/db/mod.rs @1.37.2
  - says: 'Error running migrations{cause}'
    class: data-version
    means: The schema cannot be brought up to date.
    fix: Restore the backup of the data folder and use the version that it had, then upgrade again; check the database user's rights.
    source: dani-garcia/vaultwarden src/db/mod.rs @1.37.2
  - says: "The configured Argon2 PHC in `ADMIN_TOKEN` is invalid: '{}'"
    class: setting-invalid
    object: ADMIN_TOKEN
    means: Compose has eaten the dollar signs of the hash.
    fix: Double each $ in the compose file, or put the token in an env file in single quotes.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - says: 'All Duo options need to be set for global Duo support'
    class: setting-missing
    object: DUO_*
    means: Duo is set up in part.
    fix: Set all its values or none.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - says: 'Both `SMTP_HOST` and `SMTP_FROM` need to be set for email support without `USE_SENDMAIL`'
    class: setting-missing
    object: SMTP_FROM
    means: Only one of the two mail settings is given.
    fix: Set both or none.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - says: 'Unable to write to log file'
    class: path-not-permitted
    object: LOG_FILE
    means: The log file cannot be opened.
    fix: Set LOG_FILE to a path below /data.
    source: dani-garcia/vaultwarden src/config.rs @1.37.2
  - says: "Web vault is not found at '{folder}'."
    class: file-missing
    object: '{folder}'
    means: The web files are hidden by a mount.
    fix: Do not mount over that folder, or set WEB_VAULT_ENABLED to false.
    source: dani-garcia/vaultwarden src/main.rs @1.37.2
harmless:
  - says: 'You are using a plain text `ADMIN_TOKEN` which is insecure.'
    why: It works; a hash is better.
  - says: '`ADMIN_TOKEN` is enabled but has an empty value, so the admin page will be disabled.'
    why: The admin page is off, the vault is not touched.
  - says: 'plain text `ADMIN_TOKEN` which is insecure'
    why: A hint on safety; it runs.
data:
  - {path: /data}
