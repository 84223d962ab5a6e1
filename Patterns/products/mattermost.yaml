product: mattermost
images: [mattermost/mattermost-team-edition, mattermost/mattermost-enterprise-edition]
repository: https://github.com/mattermost/mattermost
data:
  - {path: /mattermost/config, uid: 2000}
  - {path: /mattermost/data, uid: 2000, written: true}
  - {path: /mattermost/logs, uid: 2000}
  - {path: /mattermost/plugins, uid: 2000}
rules:
  - match: 'Server is listening on'
    role: ready
  - match: 'open /mattermost/config/config.json: permission denied'
    class: path-not-permitted
    object: /mattermost/config
    meaning: The mounted folders belong to another user.
    fix: Change the owner of the mounted folders to the user set in user:, or to 2000:2000 if none is set.
    source: seen in public reports
    examples:
      match:
        - |
          mattermost-1  | open /mattermost/config/config.json: permission denied
          mattermost-1 exited with code 1
  - match: 'Failed to ping DB, server will exit.'
    class: connection-refused
    object: MM_SQLSETTINGS_DATASOURCE
    meaning: The database did not answer in 18 tries.
    fix: Use the service name of PostgreSQL in the data source, and look at its log.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - match: 'Failed to apply database migrations.{cause}'
    class: data-version
    meaning: The schema could not be brought up to date.
    fix: Read the reason in the line, and back up the database before you change it.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - match: 'Error while checking DB version.'
    class: protocol-mismatch
    meaning: The database server is too old.
    fix: Back up the database with a dump, then restore it into a newer PostgreSQL on a new volume.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128; PostgreSQL manual, Upgrading a PostgreSQL Cluster
    examples:
      match:
        - |
          mattermost-1  | Error while checking DB version.
          mattermost-1 exited with code 1
  - match: 'Error while checking DB collation.'
    class: setting-invalid
    meaning: Tables have different collations (MySQL).
    fix: Convert the database to one collation.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - match: 'Failed to open SQL connection to err.'
    class: setting-invalid
    object: MM_SQLSETTINGS_DATASOURCE
    meaning: The data source (connection string) cannot be parsed.
    fix: Percent-encode special characters of the password.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - match: 'Pinging SQL'
    role: noise
    meaning: Normal at the start.
