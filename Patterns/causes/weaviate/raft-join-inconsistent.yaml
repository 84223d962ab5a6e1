title: A mismatch in RAFT settings split the cluster
explanation:
  - text: >-
      RAFT_JOIN or RAFT_BOOTSTRAP_EXPECT differs between the nodes, so they formed several clusters,
      each with its own collections. A node forms its own cluster if it is alone in its list, or is
      first in it and expects one voting node.
  - when: [weaviate/api/several-leaders]
    text: 'Groups by leader: {weaviate/api/several-leaders:groups}.'
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/raft-join-differs, counts: 2, expected: true}
  - {finding: weaviate/api/several-leaders, counts: 2, expected: true}
  - {finding: weaviate/api/schema-differs, counts: 2}
  - {finding: weaviate/logs/configured-differently, counts: 2}
  - weaviate/api/only-voter
requires:
  - weaviate/api/several-leaders
  - weaviate/logs/several-leaders
refuted-by:
  - finding: weaviate/api/one-leader
    because: all nodes that answer follow one leader
  - finding: compose/weaviate/raft-join-complete
    because: RAFT_JOIN lists all nodes on all of them
  - finding: compose/weaviate/raft-join-unset-everywhere
    because: RAFT_JOIN is not set on any node
risk-when:
  - finding: compose/weaviate/raft-join-differs
    explanation: >-
      RAFT_JOIN or RAFT_BOOTSTRAP_EXPECT is not the same on all nodes. At a first start, timing
      decides which cluster forms.
leads-to:
  - weaviate/raft-merged-diverged
  - weaviate/replicas-diverged
explains:
  - weaviate/api/alone-in-gossip
  - weaviate/api/node-missing
  - weaviate/gossip/join-host-unresolvable
  - weaviate/api/fewer-replicas-than-factor
  - weaviate/api/shard-owner-lacks-collection
  - weaviate/api/count-failed
next-check:
  command: |-
    {compose} config | grep -nE 'CLUSTER_HOSTNAME|RAFT_'
  why: RAFT_JOIN must be the same list in the same order on all nodes
remedy:
  title: Keep the larger cluster, join the others to it, and copy back their data
  danger:
    - text: >-
        Do not just make the settings equal and restart, and do not upgrade first: the
        nodes would merge their separate schemas and lose collections without an error.
  apply-fixes-of:
    - compose/weaviate/raft-join-differs
    - compose/weaviate/raft-join-incomplete
    - compose/weaviate/raft-expect-low
    - compose/weaviate/raft-expect-differs
  steps:
    - do: Save the schema of every node, list its shards, stop clients and nodes, and move the data of {weaviate.aside.services} aside
      why: >-
        it stays in the folder before-repair of the same volume; nothing is deleted.
        Keep that folder until you are sure that nothing is missing. A deleted object comes back if an old
        node still has it. Nothing may write during the repair, so pause all clients outside the project
      command: '{cluster:set-aside} --yes {weaviate.aside.services}'
    - do: Give all nodes the same RAFT settings
      set: {}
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
source: recordings raft-join-differs-per-node, repair-two-plus-one
