title: 'Two processes try to use the same port'
explanation: >-
  The processes of one container share their ports, and so do containers with network_mode: host or
  service:NAME. Only the first process that listens on a port gets it.
class: port-taken
general: true
evidence:
  - {finding: app/port-in-use, decisive: true}
  - {finding: nginx/port-in-use, decisive: true}
  - {finding: redis/port-in-use, decisive: true}
  - {finding: postgres/port-in-use, decisive: true}
  - {finding: mariadb/port-in-use, decisive: true}
  - {finding: weaviate/startup/port-busy, decisive: true}
  - {finding: weaviate/api/grpc-port-busy, counts: 2}
  - {finding: weaviate/gossip/port-busy, counts: 2}
  - {finding: weaviate/raft/port-busy, counts: 2}
  - {finding: compose/port-in-use-shared-namespace, counts: 2}
  - {finding: compose/weaviate/port-clash-inside, counts: 2}
  - container/shares-network-namespace
  - haproxy/cannot-bind
requires:
  - app/port-in-use
  - nginx/port-in-use
  - redis/port-in-use
  - postgres/port-in-use
  - mariadb/port-in-use
  - weaviate/startup/port-busy
  - weaviate/api/grpc-port-busy
  - weaviate/gossip/port-busy
  - weaviate/raft/port-busy
refuted-by:
  - finding: compose/weaviate/data-port-clash
    because: 'the data port and the gossip port of one node are the same'
risk-when:
  - finding: compose/port-in-use-shared-namespace
    explanation: >-
      {compose/port-in-use-shared-namespace} and {compose/port-in-use-shared-namespace:other} share a network
      namespace and a port, so only one of them can listen on it
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [weaviate/startup/restarting, a-stopped-service]
remedy:
  title: 'Give each process its own port'
  apply-fixes-of: [compose/port-in-use-shared-namespace, compose/weaviate/port-clash-inside]
  steps:
    - do: 'Give one of the two processes another port'
      set: {}
      otherwise:
        - do: >-
            Check that the program is not started twice. Otherwise change the port of one process,
            or remove network_mode so that the container has its own ports
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
