title: A repair of the cluster is not finished
explanation: >-
  {weaviate/repair-open:progress} Stopped services and missing objects are to be expected until it ends.
class: cluster-membership
applies-to: weaviate
open-repair: true
evidence:
  - {finding: weaviate/repair-open, decisive: true, expected: true}
requires: [weaviate/repair-open]
explains: [weaviate/*, container/*, a-stopped-service]
remedy:
  title: Resume the repair, unless it is still running; finished steps are skipped
  danger: >-
    Do not start nodes or clients by hand, and keep the folders named before-repair. The nodes start with
    the compose file as it is now. Nothing may write to Weaviate meanwhile: an object that is deleted
    before it was copied, or before nodes are emptied again, comes back.
  apply-fixes-of:
    - compose/weaviate/raft-join-unset
    - compose/weaviate/raft-join-differs
    - compose/weaviate/raft-join-incomplete
    - compose/weaviate/raft-expect-low
    - compose/weaviate/raft-expect-differs
  steps:
    - do: Save the schema of every node, list its shards, stop clients and nodes, and move the data of {weaviate.aside.services} aside
      why: it stays in the folder before-repair of the same volume; nothing is deleted
      command: '{cluster:set-aside} --yes {weaviate.aside.services}'
    - do: Give all nodes the same RAFT settings
      set: {}
      otherwise: []
    - do: Start the nodes in order
      why: the leader must be a node that kept its data, not an emptied one
      command: '{cluster:start} --first {weaviate.first.service} --kept {weaviate.kept.service} --yes {weaviate.majority.services}'
    - do: Copy the old data of the other nodes into the cluster
      unless: [weaviate/repair-of-shared]
      why: temporary nodes open the folders while the cluster runs. The newest version of an object wins
      command: '{cluster:recover} --to {weaviate.kept.service} --orphans --yes {weaviate.aside.services}'
    - do: Copy the old data of the other nodes into the cluster
      when: [weaviate/repair-of-shared]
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
      command: '{cluster:verify}'
      otherwise: []
source: the journal of `logtriage cluster set-aside`
