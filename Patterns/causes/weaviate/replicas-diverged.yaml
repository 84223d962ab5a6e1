title: Replicas of a collection hold different objects
explanation:
  - text: >-
      Some replicas missed writes while a node was down, disconnected, out of space or emptied, so
      results depend on which node you query.
      A node that lacks an object may also be right, if the others have missed its delete.
  - when: [weaviate/api/counts-differ]
    text: "By node: {weaviate/api/counts-differ:counts}."
  - when: [weaviate/api/replica-empty]
    text: 'Empty replicas on {weaviate/api/replica-empty:nodes}.'
  - when: [weaviate/api/replica-empty]
    unless: [weaviate/api/all-replicated]
    text: >-
      If that node got a new volume, its
      shards with replication factor 1 exist only on the old volume or in a backup.
  - versions: ">=1.26.0 <1.38.0"
    text: >-
      On this version, async replication repairs only collections with asyncEnabled; in the others,
      an object is repaired only when it is read.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/api/counts-differ, decisive: true, expected: true}
  - {finding: weaviate/api/replica-empty, counts: 2}
  - {finding: weaviate/replication/async-disabled, counts: 0}
  - {finding: weaviate/raft/no-state-on-disk, counts: 0}
requires: [weaviate/api/counts-differ]
refuted-by:
  - finding: weaviate/api/gossip-differs
    because: the nodes do not reach all shards, so counts say nothing about the copies
over-when: []
leads-to: [weaviate/objects-lost, weaviate/replica-content-differs]
explains: [weaviate/api/counts-differ-by-node, weaviate/gossip/*, weaviate/raft/*]
confused-with:
  - cause: weaviate/node-down
    title: a node that is down
    because: all nodes are there and ready now; one of them missed writes before.
    when: [weaviate/api/whole]
  - cause: weaviate/raft-merged-diverged
    title: a diverged schema
    because: every node holds the same collections.
    when: [weaviate/api/schema-equal]
next-check:
  command: |-
    for c in {weaviate.unequal}; do for p in {weaviate.endpoints}; do {weaviate.curl} -s http://$p/v1/graphql -H 'content-type: application/json' -d '{"query":"{ Aggregate { '$c'(where:{path:[\"id\"],operator:Like,valueText:\"*\"}) { meta { count } } } }"}'; echo; done; done
  why: run this again after a minute; the count of a replica that catches up grows
remedy:
  title: Repair the replicas from each other
  danger:
    - text: >-
        Do not empty or remove a replica, and do not restart nodes to repair them: neither copies
        objects.
    - when: [weaviate/api/repair-settings-off]
      text: >-
        Do not enable {weaviate/api/repair-settings-off:settings} before the repair: that can bring
        deleted objects back.
    - when: [compose/volume-size-small]
      text: >-
        If the data of {compose/volume-size-small} is on a tmpfs, skip every step that restarts
        nodes: a restart empties it.
  apply-fixes-of:
    - compose/weaviate/async-replication-disabled
  steps:
    - do: Read every object at consistency level ALL, which repairs its replicas
      why: >-
        this copies missing and newer objects to the other replicas. If objects are missing, the
        command first stops the clients and checks for missed deletes. It saves any such objects,
        and asks what to do with them
      command: '{cluster:fill} --read --yes'
      otherwise: []
    - do: Remove ASYNC_REPLICATION_DISABLED
      set: {}
      when: [compose/weaviate/async-replication-disabled]
    - do: Restart the nodes one at a time
      when: [compose/weaviate/async-replication-disabled]
      command: '{cluster:restart} --yes'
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
source: recordings async-disabled-cluster-wide, partition-and-heal, node-replaced-empty, safe-repair
