title: 'More clients than max_connections'
explanation: >-
  All PostgreSQL connections are in use, and new ones are refused. Usually the connection pools of
  all clients add up to more than max_connections.
prior: normal
class: limit-reached
applies-to: postgres
evidence:
  - finding: postgres/too-many-clients
    strength: always
    decisive: true
  - finding: compose/connection-pool-above-max
    strength: sometimes
    leak: specific
  - finding: java/pool-exhausted
    strength: sometimes
requires:
  - postgres/too-many-clients
risk-when:
  - finding: compose/connection-pool-above-max
    explanation: 'the pools of the clients together are larger than max_connections'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.sql} -c "select usename, state, count(*) from pg_stat_activity group by 1,2"'
  why: 'shows who has the connections, and whether they are idle'
remedy:
  title: 'Allow more connections, then reduce the pool sizes'
  apply-fixes-of: [compose/connection-pool-above-max]
  steps:
    - do: 'Check who has the connections. Many idle ones mean that a pool is too large'
      command: '{postgres.sql} -c "select usename, state, count(*) from pg_stat_activity group by 1,2"'
      expect: 'a table. If no connection is free even for this, go on with the next step'
    - do: 'Double max_connections, to 200 at least, and restart the server'
      why: "a value in the server's command wins over its files, so it is changed where it is set"
      command: |-
        n=$(docker inspect --format '{{json .Args}}' {postgres.container} | sed -n 's/.*max.connections=\([0-9]*\).*/\1/p')
        if [ -n "$n" ]; then sed -i.bak -E "s/(max.connections=)$n([^0-9]|\$)/\1$((n < 100 ? 200 : n * 2))\2/" {compose-file} && {postgres.up}
        else {postgres.exec} sh -c 'n=$(postgres -C max_connections) && echo "max_connections = $((n < 100 ? 200 : n * 2))" >> "$PGDATA/postgresql.auto.conf"' && {postgres.restart}; fi
      check: 'sleep 5; {postgres.sql} -c "show max_connections"'
      expect: 'the new number'
      otherwise:
        do: 'Double max_connections, to 200 at least, and restart the server'
        command: |-
          {postgres.exec} sh -c 'n=$(postgres -C max_connections) && echo "max_connections = $((n < 100 ? 200 : n * 2))" >> "$PGDATA/postgresql.auto.conf"' && {postgres.restart}
        check: 'sleep 5; {postgres.sql} -c "show max_connections"'
        expect: "the new number. The old one means that the server's command overrides the setting"
    - do: 'Find the pool sizes. Their sum must stay below max_connections'
      command: 'grep -n -i -E "pool|max.conn|replicas" {compose-file}'
      otherwise: []
source: 'see the sources of its signatures and checks'
