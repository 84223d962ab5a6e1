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
    explanation: >-
      {compose/host-port-twice} and {compose/host-port-twice:other} publish the same host port, so only one of them
      can run at a time
  - finding: compose/replicas-fixed-port
    explanation: >-
      The replicas of {compose/replicas-fixed-port} share one host port or container name, so only one of them can
      start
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
