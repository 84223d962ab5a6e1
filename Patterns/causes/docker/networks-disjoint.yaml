title: 'Client and server share no network'
explanation: >-
  A container reaches only the networks that it is attached to, by name or by address. A service
  with its own networks: list is no longer on the default network.
class: name-not-resolved
evidence:
  - {finding: container/peer-no-shared-network, decisive: true}
  - {finding: compose/networks-disjoint, decisive: true}
  - app/unresolved
  - nginx/host-not-found
  - weaviate/gossip/join-host-unresolvable
requires:
  - container/peer-no-shared-network
  - compose/networks-disjoint
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - docker/service-name-wrong
  - docker/start-order
  - weaviate/gossip-join-host
  - weaviate/raft-expect-unmet
  - weaviate/gossip-never-joined
  - weaviate/node-down
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
remedy:
  title: 'Put both services on one network'
  steps:
    - do: 'Put {service} on the network of {peer.service}'
      set: {'networks.{network-key}': '', 'networks.{peer.network-key}': ''}
      otherwise:
        - do: 'Add a common network under networks: of both services'
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
