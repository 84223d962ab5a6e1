product: lemmy
images: [dessalines/lemmy]
repository: https://github.com/LemmyNet/lemmy
data:
  - {path: /mnt, note: 'volume of the pictrs container'}
rules:
  - match: 'Starting HTTP server at'
    role: ready
  - match: 'Failed to load settings file{cause}'
    class: setting-invalid
    meaning: The settings file is missing or cannot be parsed.
    fix: Correct the error at the reported location; Lemmy reads /config/config.hjson.
    source: LemmyNet/lemmy#1550
    examples:
      match:
        - |
          lemmy-1  | Failed to load settings file: ExpectedMapColon at 12:5
          lemmy-1 exited with code 1
  - match: 'Hostname variable is not set!'
    class: setting-missing
    object: hostname
    meaning: The site's host name is not configured.
    fix: >-
      Set hostname: in config.hjson, to the old name if the instance has data; it must not change later.
    source: LemmyNet/lemmy crates/utils/src/settings/mod.rs @439734dd
    examples:
      match:
        - |
          lemmy-1  | Hostname variable is not set!
          lemmy-1 exited with code 1
  - match: 'Error connecting to postgres://{}: {cause}'
    class: connection-refused
    meaning: PostgreSQL does not answer or refuses the login.
    fix: Use the service name of PostgreSQL as host, with the same user and password.
    source: LemmyNet/lemmy-ansible#191
  - match: "Couldn't run DB Migrations: {cause}"
    class: data-version
    meaning: The tables cannot be migrated to this version.
    fix: Read the reason in the line, and back up the database before you change it.
    source: LemmyNet/lemmy crates/db_schema
