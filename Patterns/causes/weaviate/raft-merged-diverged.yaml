title: A merge of RAFT clusters lost schema entries
explanation:
  - text: >-
      The nodes had separate RAFT histories, and the merge silently dropped entries that had the
      same index and term.
  - when: [weaviate/api/schema-differs-under-one-leader]
    text: >-
      Collections that only some nodes have: {weaviate/api/schema-differs-under-one-leader:holders}.
  - when: [weaviate/api/schema-empty-while-led]
    text: No node has any collection now, because the RAFT log that was kept was empty.
  - text: >-
      The objects are still on disk, but their schema is missing. One leader, equal indexes,
      "synchronized": true and new collections that reach all nodes do not prove that this cluster
      is healthy.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/schema-differs-under-one-leader, decisive: true, expected: true}
  - {finding: weaviate/logs/separate-states-on-disk, counts: 2}
  - {finding: weaviate/api/one-leader, counts: 0}
  - {finding: weaviate/api/schema-empty-while-led, counts: 2}
  - weaviate/raft/log-conflict-cleared
  - {finding: weaviate/api/not-ready, counts: 0}
  - weaviate/api/collection-unknown-here
  - weaviate/replication/hashbeat-class-missing
requires:
  - [weaviate/api/schema-differs-under-one-leader, weaviate/logs/separate-states-on-disk]
  - [weaviate/api/schema-differs-under-one-leader, weaviate/api/one-leader]
refuted-by:
  - finding: weaviate/api/schema-equal-all-ready
    because: all nodes hold the same collections
leads-to:
  - weaviate/replicas-diverged
explains:
  - weaviate/api/fewer-replicas-than-factor
  - weaviate/api/count-failed
  - weaviate/api/shard-owner-lacks-collection
  - weaviate/api/shards-not-loaded
confused-with:
  - cause: weaviate/raft-not-joined
    title: RAFT settings
    because: >-
      the nodes are one cluster now; the problem is the merged state, not the settings.
    when: [weaviate/api/one-leader]
  - cause: synchronized-true
    title: '"synchronized": true'
    because: it compares indexes, not content; here the same index refers to different entries.
missing:
  - coverage: api
    text: "the schema of each node with the header consistency: false"
next-check:
  command: |-
    for p in {weaviate.endpoints}; do {weaviate.curl} -s -H 'consistency: false' http://$p/v1/schema | grep -o '"class":"[^"]*"' | sort | tr '\n' ' '; echo; done
  why: with one leader all nodes must hold the same collections
remedy:
  title: Move the merged data aside, restart the cluster without it, and copy it back
  danger:
    - text: >-
        Do not wipe the followers' data one by one under the current leader: collections that
        the leader lacks would disappear from every node. Do not start one node alone and wait for it:
        it never becomes ready. Do not upgrade before the repair.
  steps:
    - do: List what the nodes hold, stop clients and nodes, and move the data of {weaviate.merged.services} aside
      why: >-
        it stays in the folder before-repair of the same volume; nothing is deleted.
        Keep that folder until you are sure that nothing is missing. A deleted object comes back if an old
        node still has it. Nothing may write during the repair, so pause all clients outside the project
      command: '{cluster:set-aside} --yes {weaviate.merged.services}'
    - do: Start all nodes as a new cluster
      when: [weaviate/api/schema-empty-while-led]
      why: no node has a schema to keep, and each may hold objects that are in no schema
      command: '{cluster:start} --first {weaviate.first.service} --kept {weaviate.kept.service} --yes {weaviate.services}'
    - do: Start the nodes in order
      unless: [weaviate/api/schema-empty-while-led]
      why: the leader must be a node that kept its data, not an emptied one
      command: '{cluster:start} --first {weaviate.first.service} --kept {weaviate.kept.service} --yes {weaviate.majority.services}'
    - do: Copy the old data into the cluster
      unless: [weaviate/api/collection-in-several]
      why: temporary nodes open the folders while the cluster runs. The newest version of an object wins
      command: '{cluster:recover} --to {weaviate.kept.service} --orphans --yes {weaviate.merged.services}'
    - do: Copy the old data into the cluster
      when: [weaviate/api/collection-in-several]
      why: nodes stored objects for each other, so these shards are put back first
      command: '{cluster:recover} --to {weaviate.kept.service} --shared --orphans --yes {weaviate.merged.services}'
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
source: recordings naive-raft-fix, upgrade-of-a-split-b, repair-merged-diverged
