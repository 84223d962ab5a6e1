title: The nodes are still separate RAFT clusters
explanation:
  - text: >-
      The settings are correct now, but RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are only read at the
      first start. The nodes hold the state of separate clusters on disk, and still follow separate
      leaders.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/several-leaders, counts: 2, expected: true}
  - {finding: weaviate/logs/separate-states-on-disk, expected: true}
  - {finding: compose/weaviate/raft-join-complete, counts: 0, expected: true}
  - {finding: weaviate/api/schema-differs, counts: 2}
requires:
  - weaviate/api/several-leaders
refuted-by:
  - finding: weaviate/api/one-leader
    because: all nodes that answer follow one leader
  - finding: compose/weaviate/raft-join-unset
    because: RAFT_JOIN is not set, so the nodes would split again at every first start
  - finding: compose/weaviate/raft-join-differs
    because: RAFT_JOIN still differs between the nodes
leads-to:
  - weaviate/raft-merged-diverged
  - weaviate/replicas-diverged
explains:
  - weaviate/api/alone-in-gossip
  - weaviate/api/node-missing
  - weaviate/gossip/join-host-unresolvable
  - weaviate/api/only-voter
  - weaviate/api/fewer-replicas-than-factor
  - weaviate/api/shard-owner-lacks-collection
  - weaviate/api/count-failed
next-check:
  command: |-
    for p in {weaviate.endpoints}; do {weaviate.curl} -s http://$p/v1/cluster/statistics; echo; done
  why: latestConfiguration shows which nodes each cluster on disk consists of
remedy:
  title: Keep one cluster, join the others to it, and copy back their data
  danger:
    - text: >-
        Do not keep restarting the nodes, and do not upgrade: any start can merge the separate
        histories and lose collections without an error.
  steps:
    - do: Save the schema of every node, list its shards, stop clients and nodes, and move the data of {weaviate.aside.services} aside
      why: >-
        it stays in the folder before-repair of the same volume; nothing is deleted.
        Keep that folder until you are sure that nothing is missing. A deleted object comes back if an old
        node still has it. Nothing may write during the repair, so pause all clients outside the project
      command: '{cluster:set-aside} --yes {weaviate.aside.services}'
    - do: Start the nodes in order
      why: the leader must be a node that kept its data, not an emptied one
      command: '{cluster:start} --first {weaviate.first.service} --kept {weaviate.kept.service} --yes {weaviate.majority.services}'
    - do: Copy the old data of the other nodes into the cluster
      unless: [weaviate/api/collection-in-several]
      why: temporary nodes open the folders while the cluster runs. The newest version of an object wins
      command: '{cluster:recover} --to {weaviate.kept.service} --orphans --yes {weaviate.aside.services}'
    - do: Copy the old data of the other nodes into the cluster
      when: [weaviate/api/collection-in-several]
      why: nodes stored objects for each other, so these shards are put back first
      command: '{cluster:recover} --to {weaviate.kept.service} --shared --orphans --yes {weaviate.aside.services}'
    - do: Bring all replicas up to date
      why: >-
        before 1.38, a replica does not catch up by itself. This enables background sync (async
        replication) in each collection whose replicas differ, and leaves it on. If objects are
        missing, the clients are stopped during a check for missed deletes. If a vector index is
        incomplete afterwards, it is rebuilt, which stops the clients and restarts its node
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: If nodes have not joined after a minute, restart them on new IP addresses
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the cluster has all the listed data, and start the clients again
      command: '{cluster:verify} --orphans'
      otherwise: []
source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.32.5; recordings split-restarted, patch-upgrade-of-a-split
