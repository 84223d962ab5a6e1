product: thingsboard
images: [thingsboard/tb-postgres, thingsboard/tb-node, thingsboard/tb-cassandra]
ready:
  - 'Started ThingsBoard in'
refuses:
  - says: 'relation "{table}" does not exist'
    class: database-not-prepared
    object: '{table}'
    means: The tables were not made yet.
    fix: 'Make them once: `docker compose -f {compose-file} run --rm -e INSTALL_TB=true -e LOAD_DEMO=false {service}`'
    source: postgres/postgres
data:
  - {path: /data, uid: 799}
