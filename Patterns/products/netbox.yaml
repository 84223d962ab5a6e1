product: netbox
images: [netboxcommunity/netbox]
ready:
  - 'Unit configuration loaded successfully'
refuses:
  - says: 'or more for the DB to become ready'
    class: connection-refused
    object: DB_HOST
    means: NetBox waited for its database in vain.
    fix: Check DB_HOST, DB_USER and DB_PASSWORD; DB_WAIT_DEBUG=1 shows the reason.
    source: netbox-community/netbox-docker docker/docker-entrypoint.sh @27bf52cf
harmless:
  - says: 'Waiting on DB...'
    why: It waits for the database.
data:
  - {path: /opt/netbox/netbox/media}
