title: A node was removed from the stack, but not from the cluster
explanation:
  - text: >-
      RAFT still counts {weaviate/api/node-left:voters} as a voter, and shards do not move by
      themselves. A collection cannot be searched while one of its shards has no replica that answers.
  - text: The other nodes still have a leader, but they tolerate fewer failures.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/node-left, decisive: true, expected: true}
  - {finding: weaviate/api/shards-unavailable, counts: 0}
  - {finding: weaviate/api/shard-owner-unknown, counts: 0}
  - {finding: weaviate/replication/only-replica-unreachable, counts: 0}
  - {finding: weaviate/raft/heartbeat-failed, counts: 0}
requires: [weaviate/api/node-left]
leads-to: [weaviate/replicas-diverged, weaviate/shard-unreachable]
explains:
  - weaviate/gossip/*
  - weaviate/raft/*
  - weaviate/replication/*
  - weaviate/client/*
  - weaviate/api/count-failed
  - weaviate/api/request-failed
  - weaviate/api/replicas-unavailable
  - weaviate/api/fewer-replicas-than-factor
remedy:
  title: Put the node back with its volume
  danger:
    - text: Do not remove or prune its volume. Shards without another replica exist only there.
    - text: If it has replicas, do not start it by hand; deleted objects can come back within seconds.
  steps:
    - do: List all voting nodes in the settings of the remaining nodes
      for-each: weaviate.nodes
      set:
        environment.RAFT_JOIN: '{weaviate.all-voters}'
        environment.RAFT_BOOTSTRAP_EXPECT: '{weaviate.all-count}'
      otherwise: []
    - do: >-
        Put {weaviate.lost-voters} back into {compose-file}, as a copy of {weaviate.left.service}
      why: the command finds the unused volume with that node's data, and gives the node its old name
      command: '{cluster:restore-voters} --into {compose-file} --port {weaviate.free-port} --yes {weaviate.lost-voters}'
      otherwise:
        - do: >-
            Put {weaviate.lost-voters} back with the old volume and the old CLUSTER_HOSTNAME. A node
            that runs on another host has to be started there
    - do: Start all nodes, with their volumes as they are
      why: logtriage cluster up first keeps the server from undoing the deletes that the node has missed
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Bring all replicas up to date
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
source: a live cluster, 1.41.3; weaviate/weaviate issue 3469
