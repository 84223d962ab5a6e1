title: 'All PostgreSQL connections are in use'
explanation: >-
  New connections are refused at max_connections. Usually the connection pools of all clients add up
  to more than that.
class: limit-reached
applies-to: postgres
evidence:
  - {finding: postgres/too-many-clients, decisive: true, expected: true}
  - {finding: compose/connection-pool-above-max, counts: 2}
  - java/pool-exhausted
requires:
  - postgres/too-many-clients
risk-when:
  - finding: compose/connection-pool-above-max
    explanation: >-
      The clients' connection pools together are larger than max_connections of {compose/connection-pool-above-max}
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.sql} -c "select usename, state, count(*) from pg_stat_activity group by 1,2"'
  why: 'this command shows who has the connections, and whether they are idle'
remedy:
  title: 'Allow more connections, then reduce the pool sizes'
  apply-fixes-of: [compose/connection-pool-above-max]
  limit: {of: postgres, setting: max_connections, to: '200'}
  steps:
    - do: >-
        Start PostgreSQL with a higher limit (command: postgres -c max_connections=200), or make the
        sum of the clients' pool sizes smaller than the limit
    - do: 'Recreate {postgres.service}'
      operation: recreate
      of: postgres
source: 'see the sources of its signatures and checks'
