title: Some nodes do not see each other
explanation: >-
  Each node keeps a list of live members, using the gossip protocol. Requests skip a node that is
  missing from that list, so counts and searches are incomplete without an error. RAFT still has one
  leader, because it uses the addresses stored on disk. This happens when the first node has no
  CLUSTER_JOIN and restarts, or when a node returns after a network outage.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/gossip-differs, expected: true}
  - {finding: weaviate/api/one-leader, counts: 0, expected: true}
  - weaviate/api/alone-in-gossip
  - {finding: weaviate/api/counts-differ-by-node, counts: 2}
  - weaviate/api/shard-owner-unknown
  - weaviate/api/shards-unavailable
  - {finding: compose/weaviate/join-unset-founder, counts: 0}
  - {finding: weaviate/logs/alone-since-restart, decisive: true}
requires: [weaviate/api/gossip-differs, weaviate/logs/alone-since-restart]
refuted-by:
  - finding: weaviate/api/several-leaders
    because: the nodes are separate RAFT clusters
  - finding: weaviate/api/bootstrap-waiting
    because: the cluster has never formed
  - finding: compose/networks-disjoint
    because: the nodes share no network
  - finding: weaviate/api/unreachable
    because: a node is down, and the others differ only in when they noticed
over-when: [weaviate/api/whole]
explains: [weaviate/gossip/*, weaviate/raft/*, weaviate/api/node-missing, weaviate/api/alone-in-gossip, weaviate/api/node-unhealthy, weaviate/request/no-schema]
confused-with:
  - cause: weaviate/replicas-diverged
    title: diverged replicas
    because: counts differ because nodes do not reach all shards, not because copies differ.
    when: [weaviate/api/counts-differ-by-node]
    unless: [weaviate/api/counts-differ]
next-check:
  command: |-
    for p in {weaviate.endpoints}; do {weaviate.curl} -s http://$p/v1/nodes; echo; done
  why: the lists must be equal; recent versions recover within a minute
remedy:
  title: Make the missing node rejoin
  danger:
    - text: >-
        Do not empty or recreate a volume for this: no data is lost, it is only unreachable.
  apply-fixes-of:
    - compose/weaviate/founder-joins-nobody
  steps:
    - do: Give the first node a CLUSTER_JOIN too, and all nodes a restart policy
      set: {}
      why: >-
        without CLUSTER_JOIN, the node stays alone after each restart. With it, a node exits if its
        target is not up yet, so it needs a restart policy
      when: [compose/weaviate/join-unset-founder]
    - do: Start the nodes with the new settings
      command: '{cluster:up}'
      when: [compose/weaviate/join-unset-founder]
    - do: Give the node that is alone a CLUSTER_JOIN that names a running peer, and recreate it
      why: without CLUSTER_JOIN, a node stays alone after each restart
      when: [weaviate/logs/alone-since-restart]
      unless: [compose/weaviate/join-unset-founder, weaviate/api/gossip-differs]
    - do: Restart the node that the others do not list
      when: [weaviate/api/gossip-differs]
      for-each: weaviate.missing
      operation: restart
      unless: [compose/weaviate/join-unset-founder]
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
source: recordings rolling-restart@1.39.0, naive-raft-fix@1.36.0, gossip-split-restart-fixes
