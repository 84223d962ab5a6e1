product: lemmy
images: [dessalines/lemmy]
ready:
  - 'Starting HTTP server at'
refuses:
  - says: 'Failed to load settings file{cause}'
    class: setting-invalid
    means: The file of the settings is missing or cannot be parsed.
    fix: Correct the place that the line names; Lemmy reads /config/config.hjson.
    source: LemmyNet/lemmy#1550
  - says: 'Hostname variable is not set!'
    class: setting-missing
    object: hostname
    means: The settings have no name of the site.
    fix: 'Set hostname: in config.hjson; it must not change later.'
    source: LemmyNet/lemmy crates/utils/src/settings/mod.rs @439734dd
  - says: 'Error connecting to postgres://{}: {cause}'
    class: connection-refused
    means: PostgreSQL does not answer or refuses the login.
    fix: Use the service name of PostgreSQL as host, with the same user and password.
    source: LemmyNet/lemmy-ansible#191
  - says: "Couldn't run DB Migrations: {cause}"
    class: data-version
    means: The tables cannot be brought to this version.
    fix: Read the reason in the line, and back up the database before you change it.
    source: LemmyNet/lemmy crates/db_schema
data:
  - {path: /mnt, note: 'volume of the pictrs container'}
