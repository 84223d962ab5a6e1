product: thingsboard
images: [thingsboard/tb-postgres, thingsboard/tb-node, thingsboard/tb-cassandra]
repository: https://github.com/thingsboard/thingsboard
data:
  - {path: /data}
rules:
  - match: 'Started ThingsBoard in'
    role: ready
  - match: 'relation "{table}" does not exist'
    class: database-not-prepared
    any-program: true
    object: '{table}'
    meaning: The database tables have not been created yet.
    fix: Check that it points to the right database. A new one needs the installation step of the image first.
    source: postgres/postgres
