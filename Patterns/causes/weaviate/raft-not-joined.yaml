title: The nodes run as separate RAFT clusters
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
      This version ({weaviate.version}) also tries gossip members, so timing decides at the first
      start; here, more than one cluster formed.
  - text: >-
      Each node still reports ready and lists the others as HEALTHY, because it has its own leader
      and gossip works. A collection and its shards exist only in the cluster where it was created,
      whatever the replication factor. Writing records does not make the schema appear elsewhere:
      schema travels only through RAFT, and no repair or replication copies it.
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
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/api/several-leaders
    strength: always
    leak: specific
  - finding: weaviate/api/only-voter
    strength: usually
  - finding: weaviate/api/schema-differs
    strength: usually
    leak: specific
  - finding: weaviate/api/fewer-replicas-than-factor
    strength: sometimes
  - finding: compose/weaviate/raft-join-unset
    strength: always
    leak: uncommon
  - finding: weaviate/logs/several-bootstrapped-alone
    strength: always
    leak: specific
    versions: ">=1.25.0 <1.31.17, >=1.32.0 <1.32.11, >=1.33.0 <1.33.1"
  - finding: weaviate/logs/alone-though-replicated
    strength: usually
    leak: specific
  - finding: weaviate/logs/several-leaders
    strength: usually
    leak: uncommon
  - finding: weaviate/logs/configured-alone-on-several
    strength: always
    leak: uncommon
  - finding: weaviate/replication/schema-version-wait
    strength: sometimes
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
      cluster. This version also tries gossip members, so the nodes found each other, but at a first
      start that depends on timing.
leads-to:
  - weaviate/replicas-diverged
explains:
  - weaviate/api/shard-owner-lacks-collection
  - weaviate/api/count-failed
  - weaviate/api/collection-unknown-here
  - weaviate/api/replica-empty
confused-with:
  - cause: weaviate/async-replication-off
    title: async replication disabled
    when: [weaviate/replication/async-disabled]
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
    because: gossip works; every node lists the others as healthy members.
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
  title: Keep one node's data, join the others to it, and copy back their data
  danger:
    - text: >-
        Do not just add the settings and restart: the separate histories would be merged, and
        collections would be lost without an error. Do not upgrade first either.
    - text: >-
        Some collections may be unreadable in the data that is moved aside: those with a replication
        factor above 1 but below the number of nodes. The copy step reports this. Their files are
        not lost, so keep the folder before-repair. A deleted object comes back if an old node
        still has it.
  apply-fixes-of:
    - compose/weaviate/raft-join-unset
    - compose/weaviate/raft-expect-low
  steps:
    - do: Save the schema of every node, while all of them still run
      why: this is the only record of which collections existed
      command: |-
        for p in {weaviate.ports}; do [ ! -s schema-$p.json ] || mv schema-$p.json schema-$p.json.$(date +%s)
          {weaviate.curl} -s -H 'consistency: false' localhost:$p/v1/schema -o schema-$p.json; done; ls -l schema-*.json
      expect: one non-empty file for each node
    - do: Stop all nodes
      command: |-
        {compose} stop {weaviate.services}
    - do: On the nodes that will rejoin empty, move the old data into the folder before-repair
      for-each: weaviate.aside
      why: it stays in the same volume; nothing is deleted
      command: |-
        {run:sh} -c 'cd {data-path} && mkdir before-repair && mv $(ls -A | grep -vx before-repair) before-repair/ && ls -A'
      expect: >-
        only before-repair, for each node. "File exists" means that an earlier repair left this
        folder. If that repair was finished, rename the folder and repeat this step before you
        continue
    - do: Give all nodes the same RAFT settings
      set: {}
    - do: Start the nodes in this order; each line waits for its nodes
      why: the leader must be a node that kept its data, not an emptied one
      command: |-
        {define:ready}
        {compose} up -d {weaviate.first.service} && ready {weaviate.first.port} live &&
          {compose} up -d {weaviate.majority.services} && ready {weaviate.kept.port} &&
          {compose} up -d {weaviate.services} && for p in {weaviate.ports}; do ready $p || break; done
    - do: Restore the shards that the emptied nodes stored for the other nodes
      when: [weaviate/api/collection-in-several]
      why: >-
        a collection exists in several of the old clusters, so nodes stored objects for each other.
        Applications must not write until this step is done.
        Do not repeat it later, because it would replace newer data
      command: |-
        {compose} stop {weaviate.services}
        for s in {weaviate.aside.services}; do {compose} run --rm --no-deps -T --entrypoint sh $s -c 'cd {weaviate.data-path}/before-repair && for d in */*/; do [ ! -d ../$d ] || case $d in raft/*) ;; *) rm -r ../$d && cp -a $d ../$d && echo $d;; esac; done'; done
        {define:ready}
        {compose} up -d {weaviate.services}; for p in {weaviate.ports}; do ready $p || break; done
      expect: the restored folders, if any, then ready for each node
    - do: Copy the old data of the other nodes into the cluster
      why: >-
        each folder is opened by a temporary standalone node while the cluster keeps running.
        Nothing newer is overwritten, and you can repeat this step
      unless: [weaviate/api/collection-in-several]
      command: |-
        {define:old}
        for node in {weaviate.aside.pairs}; do old $node && logtriage cluster copy --from http://localhost:{weaviate.free-port} --to http://localhost:{weaviate.kept.port} --yes; done; docker rm -f {weaviate.old-container} >/dev/null 2>&1
      expect: '"all there" for each node'
    - do: Copy the old data of the other nodes into the cluster
      why: >-
        each folder is opened by a temporary standalone node while the cluster keeps running.
        Nothing newer is overwritten, and you can repeat this step
      when: [weaviate/api/collection-in-several]
      command: |-
        {define:old}
        {define:gather}
        for node in {weaviate.aside.pairs}; do old $node; docker rm -f {weaviate.old-container} >/dev/null 2>&1; gather ${node%:*}; old $node && logtriage cluster copy --from http://localhost:{weaviate.free-port} --to http://localhost:{weaviate.kept.port} --yes; done; docker rm -f {weaviate.old-container} >/dev/null 2>&1
      expect: '"all there" for each node'
    - do: >-
        If the copy says that it cannot read {weaviate.partial}, open that node's old data again and
        work only on port {weaviate.free-port}, never on the cluster. Copy the collection's folder
        in before-repair, save its schema, and delete the collection. Create it again with factor 1
        and as many shards as the copy has folders, and list one object. Remove the temporary
        container, replace each new shard folder by one from the copy, and repeat the previous step
      why: with a factor below the number of nodes, an old node lacks some shards and refuses to list the rest
      otherwise: []
    - do: Enable async replication, so that Weaviate repairs replicas automatically
      why: before 1.38 it is off by default, so a replica does not get the objects that it missed
      versions: ">=1.26.0 <1.38.0"
      unless: [compose/weaviate/async-replication-disabled]
      command: |-
        for c in {weaviate.filled}; do
          {weaviate.curl} -s localhost:{weaviate.any.port}/v1/schema/$c | sed 's/"asyncEnabled":false/"asyncEnabled":true/' |
            {weaviate.curl} -s -X PUT localhost:{weaviate.any.port}/v1/schema/$c -H 'content-type: application/json' -d @- -o /dev/null -w '%{http_code}\n'
        done
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: one number under "objects", with no node name, for each collection without tenants, after seconds or minutes
      otherwise: []
    - do: Wait until the replicas have caught up; this version repairs them automatically
      versions: ">=1.38.0"
      unless: [compose/weaviate/async-replication-disabled]
      command: |-
        for c in {weaviate.replicated}; do for p in {weaviate.ports}; do printf "$c $p: "
          {weaviate.curl} -s localhost:$p/v1/graphql -H 'content-type: application/json' -d '{"query":"{ Aggregate { '$c'(where:{path:[\"id\"],operator:Like,valueText:\"*\"}) { meta { count } } } }"}'
          echo; done; done
      expect: the same count on every port for each collection; repeat the command until they match
      otherwise: []
    - do: Read every object once at consistency level ALL, through each node
      when: [compose/weaviate/async-replication-disabled]
      why: ASYNC_REPLICATION_DISABLED is set, so nothing else fills the replicas
      command: |-
        for c in {weaviate.replicated}; do for p in {weaviate.ports}; do a=; while
          r=$({weaviate.curl} -s localhost:$p/v1/graphql -H 'content-type: application/json' -d "{\"query\":\"{ Get { $c(consistencyLevel:ALL,limit:1000,after:\\\"$a\\\") { _additional { id } } } }\"}")
          n=$(printf '%s' "$r" | sed -n 's/.*"id":"\([^"]*\)".*/\1/p'); [ -n "$n" ]; do a=$n; printf .; done
          printf '%.300s\n' "$r"; done; done
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: one number under "objects", with no node name, for each collection without tenants
      otherwise: []
    - do: Wait a minute after the start. If nodes are still trying to join, this command gives them new addresses
      why: >-
        nodes that start together can get each other's old IP address; they then exit after ten
        minutes
      command: |-
        if {compose} logs --since 5s {weaviate.together} | grep -q 'attempting to join'; then
          {compose} stop {weaviate.together}
          for s in {weaviate.together}; do {compose} run --rm -d --no-deps --entrypoint sleep $s 120; done
          {compose} start {weaviate.together}
        fi
      check: |-
        {compose} logs --since 5s {weaviate.together} | grep -c 'attempting to join'
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: >-
        after one minute 0, then "one cluster of {weaviate.count} nodes" with all collections. If no
        data is missing, you can delete the before-repair folders
      otherwise: []
source: recordings seed-no-raft, naive-raft-fix, safe-repair; weaviate/weaviate cluster/bootstrap @v1.32.5
