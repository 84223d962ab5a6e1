class: cluster-membership
title: The cluster is split or incomplete
rules:
  - class: cluster-membership
    match:
      - 'member {id} has already been bootstrapped'
      - 'master not discovered or elected yet, an election requires {need}, have discovered {nodes}'
      - 'master not discovered yet, this node has not previously joined a bootstrapped (v{}+) cluster'
      - 'The Cluster ID {a} doesn''t match stored clusterId Some({b}) in meta.properties.'
      - 'No `meta.properties` found in {dir} (have you run `kafka-storage.sh` to format the directory?)'
      - 'Cannot open channel to {} at election address {address}'
      - 'heartbeat timeout reached, starting election'
      - 'Waiting for Mnesia tables for {} ms, {} retries left'
      - 'Protocol ''inet_tcp'': the name {name} seems to be in use by another Erlang node'
      - 'Raft Server not initialized'
      - 'Not current leader'
      - 'InconsistentClusterIdException'
      - 'failed to reach primary view'
      - 'memberlist: Marking {node} as failed, suspect timeout reached'
  # The replicas have answered if a read fails on their differences.
  - class: cluster-membership
    match: 'Cannot achieve consistency level'
    unless: ['deleted on another replica', 'source object changed during repair']
  - role: hint
    class: cluster-membership
    match:
      - quorum
      - no leader
      - leader election
      - lost leader
      - leadership
      - not the leader
      - split brain
      - not a member
      - not part of
      - cluster id
      - clusterid
      - node id
      - master not discovered
      - not enough master
      - gossip
      - replica set
      - replicaset
      - replset
      - not enough nodes
      - not enough members
      - stable configuration
      - join cluster
      - join the cluster
      - joining the cluster
      - cluster state
      - member has already been bootstrapped
      - pre-vote
      - stepping down
      - initial cluster
      - bootstrap cluster
      - cluster is not
      - node name
      - seed node
      - ' raft'
      - 'raft:'
      - ' election'
      - 'empty ring'
      - 'no primary'
      - 'not primary'
      - 'other members'
      - 'no seed'
