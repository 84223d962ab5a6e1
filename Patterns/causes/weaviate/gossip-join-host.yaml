title: The host in CLUSTER_JOIN does not resolve
explanation: >-
  When the first host in CLUSTER_JOIN does not resolve on the nodes' network, the node tries none of
  the entries. It stays alone and waits for the other voting nodes, which it cannot find.
class: name-not-resolved
applies-to: weaviate
evidence:
  - {finding: weaviate/gossip/join-host-unresolvable, expected: true}
  - {finding: compose/weaviate/join-host-unknown, counts: 2, expected: true}
  - weaviate/api/alone-in-gossip
  - {finding: weaviate/api/not-ready, counts: 0}
  - weaviate/gossip/rejoin-failed
  - weaviate/logs/never-bootstrapped
requires:
  - weaviate/gossip/join-host-unresolvable
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes see each other; the lookup failed only briefly
  - finding: compose/networks-disjoint
    because: the name exists, but on a network that this node is not on
  - finding: compose/weaviate/join-hosts-known
    because: the name is a service of this file
  - finding: weaviate/gossip/joined
    because: the join succeeded later
over-when: [weaviate/api/whole]
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*]
confused-with:
  - cause: docker/networks-disjoint
    title: separate networks
    because: all nodes are on a common network.
    unless: [compose/networks-disjoint]
    when: [compose/weaviate/join-host-unknown]
missing:
  - coverage: compose
    text: the compose file, which shows whether the name is that of a service
next-check:
  command: |-
    {compose} exec {weaviate/gossip/join-host-unresolvable} nslookup {weaviate/gossip/join-host-unresolvable:host}
  why: this command shows whether the name resolves on the node's network
remedy:
  title: Set CLUSTER_JOIN to the first node's service name
  apply-fixes-of:
    - compose/weaviate/join-host-unknown
  steps:
    - do: Correct CLUSTER_JOIN
      set: {}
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
source: recordings cluster-join-wrong-host; weaviate/weaviate usecases/cluster/state.go @v1.32.5
