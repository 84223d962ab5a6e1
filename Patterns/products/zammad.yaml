product: zammad
images: [ghcr.io/zammad/zammad, zammad/zammad-docker-compose, zammad/zammad]
repository: https://github.com/zammad/zammad
rules:
  - match: 'waiting for postgresql server to be ready...'
    class: connection-refused
    object: POSTGRESQL_HOST
    meaning: It waits indefinitely for PostgreSQL.
    fix: Check why the database service is not up, and that POSTGRESQL_HOST is its name.
    source: zammad/zammad bin/docker-entrypoint
  - match: 'zammad-init waiting for elasticsearch server to be ready'
    class: connection-refused
    object: ELASTICSEARCH_HOST
    meaning: Elasticsearch does not answer, so the set-up does not finish.
    fix: Check the elasticsearch log; the cause is often memory or vm.max_map_count. Alternatively, set ELASTICSEARCH_ENABLED=false.
    source: zammad/zammad bin/docker-entrypoint
    examples:
      match:
        - |
          zammad-1  | zammad-init waiting for elasticsearch server to be ready
  - match: 'waiting for init container to finish install or update...'
    class: not-ready-yet
    object: zammad-init
    meaning: This service starts only after zammad-init has finished.
    fix: Look at the log of zammad-init; it says what it waits for.
    source: zammad/zammad bin/docker-entrypoint
  - match: 'waiting for restore to finish...'
    class: not-ready-yet
    object: restore
    meaning: The restore folder is not empty.
    fix: 'Wait if you started a restore. Otherwise move the files out of the restore folder before the backup service starts: it replaces the database with them.'
    replaces-data: true
    source: zammad/zammad bin/docker-entrypoint
    examples:
      no-match:
        - 'waiting for restore to finish: Permission denied'
  - match: 'Elasticsearch index does not exist yet, create it now'
    role: noise
    meaning: This is the first start.
