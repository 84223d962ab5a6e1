product: thingsboard
images: [thingsboard/tb-postgres, thingsboard/tb-node, thingsboard/tb-cassandra]
ready:
  - 'Started ThingsBoard in'
refuses:
  - says: 'relation "{table}" does not exist'
    class: database-not-prepared
    object: '{table}'
    means: The tables were not made yet.
    fix: Check that it points to the right database. A new one needs the installation step of the image first.
    source: postgres/postgres
data:
  - {path: /data}
