title: Replicas of a collection hold different objects
explanation:
  - text: >-
      Some replicas missed writes while a node was down, disconnected, out of space or emptied, so
      results depend on which node you query.
  - when: [weaviate/api/counts-differ]
    text: "Counts per node: {weaviate/api/counts-differ:counts}."
  - when: [weaviate/api/replica-empty]
    text: >-
      Empty replicas on {weaviate/api/replica-empty:nodes}: if that node got a new volume, its
      shards with replication factor 1 exist only on the old volume or in a backup.
  - versions: ">=1.26.0 <1.38.0"
    text: >-
      On this version, async replication repairs only collections with asyncEnabled; in the others,
      an object is repaired only when it is read.
prior: normal
class: data-damaged
applies-to: weaviate
evidence:
  - finding: weaviate/api/counts-differ
    strength: always
    decisive: true
  - finding: weaviate/api/replica-empty
    strength: sometimes
    leak: specific
  - finding: weaviate/replication/async-disabled
    strength: sometimes
    leak: common
  - finding: weaviate/raft/no-state-on-disk
    strength: sometimes
    leak: common
requires: [weaviate/api/counts-differ]
refuted-by:
  - finding: weaviate/api/gossip-differs
    because: the nodes do not reach all shards, so counts say nothing about the copies
over-when: []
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
  why: run this again after a minute to see whether the replicas are catching up
remedy:
  title: Repair the replicas from the complete one
  danger:
    - text: >-
        Do not empty or remove a replica, and do not restart nodes to repair them: neither copies
        objects. A node with more objects may have missed deletes: its count then stays higher until
        you set the deletionStrategy of the collection to TimeBasedResolution and read it again.
    - when: [compose/volume-size-small]
      text: >-
        If the data of {compose/volume-size-small} is on a tmpfs, skip every step that restarts
        nodes: a restart empties it.
  apply-fixes-of:
    - compose/weaviate/async-replication-disabled
  steps:
    - do: Read every object once at consistency level ALL, through each node
      why: >-
        this copies missing objects to the other replicas immediately, on every version; it prints
        one dot per 1000 objects. Each node passes on only the objects that it has
      command: |-
        for c in {weaviate.unequal}; do for p in {weaviate.ports}; do a=; while
          r=$({weaviate.curl} -s localhost:$p/v1/graphql -H 'content-type: application/json' -d "{\"query\":\"{ Get { $c(consistencyLevel:ALL,limit:1000,after:\\\"$a\\\") { _additional { id } } } }\"}")
          n=$(printf '%s' "$r" | sed -n 's/.*"id":"\([^"]*\)".*/\1/p'); [ -n "$n" ]; do a=$n; printf .; done
          printf '%.300s\n' "$r"; done; done
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: one number under "objects", with no node name, for each collection without tenants
    - do: Remove ASYNC_REPLICATION_DISABLED
      set: {}
      when: [compose/weaviate/async-replication-disabled]
    - do: Restart the nodes one at a time
      command: |-
        {define:ready}
        {define:back}
        for n in {weaviate.pairs}; do {compose} up -d --no-deps ${n%:*} && back ${n#*:} || break; done
      expect: one line for each node. The command stops if a node does not come back
      when: [compose/weaviate/async-replication-disabled]
    - do: Enable async replication, so that Weaviate repairs replicas automatically
      why: before 1.38 it is off by default, so a replica does not get the objects that it missed
      versions: ">=1.26.0 <1.38.0"
      command: |-
        for c in {weaviate.filled}; do
          {weaviate.curl} -s localhost:{weaviate.any.port}/v1/schema/$c | sed 's/"asyncEnabled":false/"asyncEnabled":true/' |
            {weaviate.curl} -s -X PUT localhost:{weaviate.any.port}/v1/schema/$c -H 'content-type: application/json' -d @- -o /dev/null -w '%{http_code}\n'
        done
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: one number under "objects", with no node name, for each collection without tenants, after seconds or minutes
      otherwise: []
source: recordings async-disabled-cluster-wide, partition-and-heal, node-replaced-empty, safe-repair
