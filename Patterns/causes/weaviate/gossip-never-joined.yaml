title: A node failed to join and stayed alone
explanation: >-
  The host in CLUSTER_JOIN is correct, but it did not resolve or respond when the node started. The
  node assumed that it was the first of a new cluster and did not retry.
class: not-ready-yet
applies-to: weaviate
evidence:
  - weaviate/gossip/join-host-unresolvable
  - {finding: compose/weaviate/join-hosts-known, counts: 0, expected: true}
  - weaviate/api/alone-in-gossip
requires:
  - [weaviate/api/alone-in-gossip]
  - [compose/weaviate/join-hosts-known, weaviate/gossip/join-host-unresolvable]
refuted-by:
  - finding: weaviate/api/several-leaders
    because: the nodes lead separate clusters, which a restart can merge
  - finding: weaviate/gossip/name-conflict
    because: peers refuse the node's address, so joining is not what fails
  - finding: weaviate/api/whole
    because: all nodes see each other
  - finding: compose/weaviate/join-host-unknown
    because: no service has that name
  - finding: compose/weaviate/join-port-wrong
    because: the port in CLUSTER_JOIN is wrong
  - finding: compose/networks-disjoint
    because: the nodes share no network
  - finding: compose/weaviate/join-self
    because: CLUSTER_JOIN points at the node itself
  - finding: compose/weaviate/advertise-loopback
    because: the advertised address is unreachable
  - finding: weaviate/api/leader-lost
    because: the node had a cluster; it lost the others
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*]
next-check:
  command: |-
    {compose} logs {weaviate/api/alone-in-gossip} | grep -iE 'cannot be resolved|join'
  why: the line at startup says what did not resolve
remedy:
  title: Restart the node that stayed alone
  danger:
    - text: >-
        If the isolated node has formed its own cluster, a restart can merge two histories and lose
        collections.
  steps:
    - do: Check that the isolated node is not the leader of its own cluster
      why: joining separate clusters would lose collections
      command: '{cluster:verify} --no-split'
    - do: Restart it while the others run
      for-each: weaviate.alone
      operation: restart
    - do: Wait until it is ready
      why: a node without CLUSTER_JOIN contacts nobody; if it stays alone, another node is restarted
      command: '{cluster:rejoin} --yes {weaviate.alone.services}'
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
source: recordings founder-stuck; weaviate/weaviate usecases/cluster/state.go @v1.36.0
