product: mattermost
images: [mattermost/mattermost-team-edition, mattermost/mattermost-enterprise-edition]
ready:
  - 'Server is listening on'
refuses:
  - says: 'open /mattermost/config/config.json: permission denied'
    class: path-not-permitted
    object: /mattermost/config
    means: The mounted folders belong to another user.
    fix: Give the mounted folders to the user in user:, or to 2000:2000 if none is set.
    source: seen in public reports
  - says: 'Failed to ping DB, server will exit.'
    class: connection-refused
    object: MM_SQLSETTINGS_DATASOURCE
    means: The database did not answer in 18 tries.
    fix: Use the service name of PostgreSQL in the data source, and look at its log.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - says: 'Failed to apply database migrations.{cause}'
    class: data-version
    means: The schema could not be brought up to date.
    fix: Read the reason in the line, and back up the database before you change it.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - says: 'Error while checking DB version.'
    class: protocol-mismatch
    means: The database server is too old.
    fix: Use a newer PostgreSQL (move the data with dump and restore).
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128; PostgreSQL manual, Upgrading a PostgreSQL Cluster
  - says: 'Error while checking DB collation.'
    class: setting-invalid
    means: Tables have different collations (MySQL).
    fix: Convert the database to one collation.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
  - says: 'Failed to open SQL connection to err.'
    class: setting-invalid
    object: MM_SQLSETTINGS_DATASOURCE
    means: The data source cannot be read.
    fix: Percent-encode special characters of the password.
    source: mattermost/mattermost server/channels/store/sqlstore/store.go @013ae5348128
harmless:
  - says: 'Pinging SQL'
    why: Normal at the start.
data:
  - {path: /mattermost/config, uid: 2000}
  - {path: /mattermost/data, uid: 2000}
  - {path: /mattermost/logs, uid: 2000}
  - {path: /mattermost/plugins, uid: 2000}
