title: The Weaviate nodes run as separate clusters, so replication does not work
explanation:
  - text: >-
      RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are not set, so each node assumes that it is the whole
      cluster.
  - versions: ">=1.25.0 <1.31.17, >=1.32.0 <1.32.11, >=1.33.0 <1.33.1"
    text: >-
      On this version ({weaviate.version}), each node always bootstraps a single-node RAFT cluster
      and never contacts the others.
  - versions: ">=1.31.17 <1.32.0, >=1.32.11 <1.33.0, >=1.33.1"
    text: >-
      This version ({weaviate.version}) also tries the nodes that it discovers, so timing decides at
      the first start; here, more than one cluster formed.
  - unless: [weaviate/api/alone-in-gossip]
    text: >-
      Each node still reports ready and lists the others as HEALTHY, because it has its own leader
      and node discovery (gossip) works.
  - when: [weaviate/api/alone-in-gossip]
    text: '{weaviate/api/alone-in-gossip} found no other node at the start, and stayed alone.'
  - text: >-
      A collection and its shards exist only in the cluster where
      it was created, whatever the replication factor. Writing records does not make the schema
      appear elsewhere: schema travels only through RAFT, and no repair or replication copies it.
  - versions: ">=1.25.0 <1.36.0"
    when: [weaviate/api/schema-differs, weaviate/replication/schema-version-wait]
    text: >-
      Writes with a replication factor above 1 return 200 after about ten seconds, but are stored on
      one node only. The other replicas wait for a schema version that never arrives
      (RAFT_CONSISTENCY_WAIT_TIMEOUT), and their empty response counts as success.
  - versions: ">=1.36.0"
    text: >-
      Writes that need a replica in another of these clusters fail with 500 after about ten
      seconds: the replica waits for a schema version that never comes there.
  - when: [weaviate/api/several-leaders]
    text: 'Groups by leader: {weaviate/api/several-leaders:groups}.'
  - text: >-
      While the split lasts, a collection with a factor above 1 but below the number of nodes can
      lose writes that returned 200, so stop the applications.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/several-leaders, counts: 2, expected: true}
  - weaviate/api/only-voter
  - {finding: weaviate/api/schema-differs, counts: 2}
  - weaviate/api/fewer-replicas-than-factor
  - {finding: compose/weaviate/raft-join-unset, expected: true}
  - {finding: weaviate/logs/several-bootstrapped-alone, counts: 2, expected: true, versions: '>=1.25.0 <1.31.17, >=1.32.0 <1.32.11, >=1.33.0 <1.33.1'}
  - {finding: weaviate/logs/alone-though-replicated, counts: 2}
  - weaviate/logs/several-leaders
  - {finding: weaviate/logs/configured-alone-on-several, expected: true}
  - weaviate/replication/schema-version-wait
requires:
  - weaviate/api/several-leaders
  - weaviate/logs/several-bootstrapped-alone
  - weaviate/logs/alone-though-replicated
refuted-by:
  - finding: weaviate/api/one-leader
    because: all nodes that answer follow one leader
  - finding: compose/weaviate/raft-join-complete
    because: RAFT_JOIN lists all nodes on all of them
  - finding: compose/weaviate/raft-join-differs
    because: RAFT_JOIN is set on some nodes, so the problem is that the settings differ
risk-when:
  - finding: compose/weaviate/raft-join-unset
    explanation: >-
      RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are unset, so a node that starts alone forms its own
      cluster. This version also tries the nodes that it discovers, so the nodes found each other,
      but at a first start that depends on timing.
leads-to:
  - weaviate/raft-merged-diverged
  - weaviate/replicas-diverged
explains:
  - weaviate/api/alone-in-gossip
  - weaviate/api/node-missing
  - weaviate/gossip/join-host-unresolvable
  - weaviate/api/shard-owner-lacks-collection
  - weaviate/api/count-failed
  - weaviate/api/collection-unknown-here
  - weaviate/api/replica-empty
confused-with:
  - cause: weaviate/async-replication-off
    title: async replication disabled
    when: [weaviate/replication/async-disabled]
    message: async replication disabled on shard
    because: >-
      "async replication disabled on shard" only says that the collection has not switched it on
      (the default before 1.38). It is neutral. It proves that this node holds the collection with
      a factor above 1. Async replication copies objects between replicas that exist; it never
      carries a schema.
  - cause: weaviate/data-port-not-next
    title: CLUSTER_DATA_BIND_PORT
    because: >-
      unset means gossip port + 1, which is what the peers use. That is correct in every version and
      unrelated to this fault.
    unless: [compose/weaviate/data-port-not-next]
  - cause: lazy-replication
    title: waiting for data to replicate
    because: >-
      a record cannot carry a schema into another RAFT cluster, however long one waits or writes.
  - cause: network
    title: network between the nodes
    because: every node lists the others as healthy members.
    when: [weaviate/api/several-leaders]
    unless: [weaviate/api/gossip-differs, weaviate/api/alone-in-gossip]
missing:
  - coverage: api
    text: /v1/cluster/statistics of each node, which names the leader that it follows
  - coverage: compose
    text: the compose file, which shows whether RAFT_JOIN is set
next-check:
  command: |-
    for p in {weaviate.endpoints}; do {weaviate.curl} -s http://$p/v1/cluster/statistics; echo; done
  why: each node reports its leader; different leaders mean separate clusters
remedy:
  title: Make the nodes one cluster, with all their data
  danger:
    - text: >-
        Do not just set RAFT_JOIN and restart, and do not upgrade first: either can lose collections
        without an error. Use the command.
  apply-fixes-of:
    - compose/weaviate/raft-join-unset
    - compose/weaviate/raft-expect-low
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
      command: '{cluster:recover} --to {weaviate.kept.service} --yes {weaviate.aside.services}'
    - do: Copy the old data of the other nodes into the cluster
      when: [weaviate/api/collection-in-several]
      why: nodes stored objects for each other, so these shards are put back first
      command: '{cluster:recover} --to {weaviate.kept.service} --shared --yes {weaviate.aside.services}'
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
      command: '{cluster:verify}'
      otherwise: []
source: recordings seed-no-raft, naive-raft-fix, safe-repair; weaviate/weaviate cluster/bootstrap @v1.32.5
