title: A node advertises an unreachable address
explanation:
  - text: >-
      Each node tells its peers which address to connect to, and they cannot reach this node there.
  - when: [compose/weaviate/advertise-loopback]
    text: >-
      CLUSTER_ADVERTISE_ADDR is a loopback address, so each peer connects to itself.
  - when: [compose/weaviate/network-not-shared]
    text: >-
      {compose/weaviate/network-not-shared} is also on the network
      {compose/weaviate/network-not-shared:networks}, but some of its peers are not. It advertises
      the address of its first interface.
  - when: [compose/weaviate/advertise-port-differs]
    text: The port that it advertises is not the one on which it gossips.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/advertise-loopback, decisive: true, expected: true}
  - {finding: weaviate/logs/peers-at-loopback, counts: 2}
  - weaviate/api/nodes-failed
  - {finding: weaviate/api/not-ready, counts: 0}
  - {finding: compose/weaviate/network-not-shared, counts: 2}
  - {finding: compose/weaviate/advertise-port-differs, counts: 2}
  - {finding: weaviate/logs/peers-run-unreachable, decisive: true}
  - weaviate/api/node-missing
  - weaviate/gossip/udp-blocked
requires:
  - [compose/weaviate/advertise-loopback, weaviate/logs/peers-at-loopback, compose/weaviate/network-not-shared,
    compose/weaviate/advertise-port-differs, weaviate/logs/peers-run-unreachable]
  - [weaviate/api/nodes-failed, weaviate/api/not-ready, weaviate/api/alone-in-gossip, weaviate/api/node-unhealthy,
    weaviate/logs/peers-at-loopback, weaviate/logs/peers-run-unreachable]
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes see each other
risk-when:
  - finding: compose/weaviate/advertise-loopback
    explanation: a node advertises a loopback address, which no peer can reach.
leads-to: [weaviate/raft-expect-unmet, weaviate/raft-quorum-lost, weaviate/node-down, weaviate/gossip-split]
explains: [weaviate/raft/*, weaviate/gossip/*, weaviate/api/statistics-failed, weaviate/api/no-leader, weaviate/api/request-without-leader]
next-check:
  command: |-
    {compose} config | grep -n CLUSTER_ADVERTISE
  why: the address must not be a loopback address, and must be different for each container
remedy:
  title: Let each node advertise its address on the network that all nodes share
  apply-fixes-of:
    - compose/weaviate/advertise-loopback
    - compose/weaviate/network-not-shared
    - compose/weaviate/advertise-port-differs
  steps:
    - do: Change {compose/weaviate/network-not-shared:settings}, so that all use {compose/weaviate/network-not-shared:shared}
      when: [compose/weaviate/network-not-shared]
      set: {}
    - do: Correct the address that the nodes advertise
      unless: [compose/weaviate/network-not-shared]
      set: {}
      otherwise:
        - do: >-
            Set CLUSTER_ADVERTISE_ADDR on each node to an address that its peers can reach, and
            CLUSTER_ADVERTISE_PORT to its gossip port
    - do: Start the nodes with the new settings; their volumes are kept
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Bring all replicas up to date
      when: [weaviate/api/one-leader]
      why: >-
        before 1.38, a replica does not catch up by itself. This enables background sync (async
        replication) in each collection whose replicas differ, and leaves it on. If objects are
        missing, the clients are stopped during a check for missed deletes. If a vector index is
        incomplete afterwards, it is rebuilt, which stops the clients and restarts its node
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings advertise-bad-address; weaviate/weaviate usecases/cluster/state.go @v1.32.5
