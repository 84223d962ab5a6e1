product: netbox
images: [netboxcommunity/netbox]
repository: https://github.com/netbox-community/netbox-docker
data:
  - {path: /opt/netbox/netbox/media, written: true}
rules:
  - match: 'Unit configuration loaded successfully'
    role: ready
  - match: 'or more for the DB to become ready'
    class: connection-refused
    object: DB_HOST
    meaning: NetBox gave up waiting for its database.
    fix: Check DB_HOST, DB_USER and DB_PASSWORD; DB_WAIT_DEBUG=1 shows the reason.
    source: netbox-community/netbox-docker docker/docker-entrypoint.sh @27bf52cf
  - match: 'Waiting on DB...'
    role: noise
    meaning: It waits for the database.
