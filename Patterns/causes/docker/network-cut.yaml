title: 'The container was cut off from its network'
explanation: >-
  The container still runs, but was disconnected from the network. It cannot reach other containers,
  and they cannot reach it.
class: peer-unreachable
evidence:
  - {finding: container/network-disconnected, decisive: true}
  - app/unresolved
  - app/unreachable
  - {finding: etcd/peer-unhealthy, counts: 0}
  - weaviate/gossip/marked-failed
requires:
  - container/network-disconnected
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - etcd/quorum-lost
  - weaviate/raft-quorum-lost
  - docker/service-name-wrong
  - weaviate/raft-expect-unmet
  - weaviate/gossip-split
  - weaviate/replicas-diverged
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{json .NetworkSettings.Networks}}' {container}"
  why: 'this command shows the networks that it is on now'
remedy:
  title: 'Reconnect the container'
  steps:
    - do: 'Recreate the container to attach it to the networks in the compose file; volumes are kept'
      operation: force-recreate
      check: "docker inspect --format '{{range $name, $_ := .NetworkSettings.Networks}}{{println $name}}{{end}}' {container}"
      expect: 'the networks of the compose file'
source: 'see the sources of its signatures and checks'
