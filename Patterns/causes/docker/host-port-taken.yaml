title: 'A published host port is already in use'
explanation: >-
  Only one process on the host can listen on a port. Docker creates the container but cannot start
  it.
class: port-taken
evidence:
  - {finding: container/start-port-taken, decisive: true}
  - docker/driver-failed
  - {finding: compose/host-port-twice, counts: 2}
  - compose/replicas-fixed-port
  - container/not-started
requires:
  - container/start-port-taken
  - docker/driver-failed
risk-when:
  - finding: compose/host-port-twice
    explanation: 'two services publish the same host port'
  - finding: compose/replicas-fixed-port
    explanation: 'several replicas publish the same host port'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: 'ss -ltnp; docker ps'
  why: 'this command shows which process listens on the port'
remedy:
  title: 'Publish a different host port, or stop the process that uses it'
  apply-fixes-of: [compose/host-port-twice]
  steps:
    - do: 'Publish another host port'
      set: {'ports.{taken-inner-port}': '{taken-port-moved}'}
      otherwise:
        - do: 'Change the host port of the mapping (before the colon), or stop the process that uses it'
    - do: 'Start {service}. Clients on the host must use the new port'
      operation: recreate
      check: 'docker port {container}'
      expect: 'the new host port'
source: 'see the sources of its signatures and checks'
