title: A mismatch in RAFT settings split the cluster
explanation:
  - text: >-
      RAFT_JOIN or RAFT_BOOTSTRAP_EXPECT differs between the nodes, so they formed several clusters,
      each with its own collections. A node forms its own cluster if it is alone in its list, or is
      first in it and expects one voter.
  - when: [weaviate/api/several-leaders]
    text: 'Groups by leader: {weaviate/api/several-leaders:groups}.'
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: compose/weaviate/raft-join-differs
    strength: always
    leak: specific
  - finding: weaviate/api/several-leaders
    strength: always
    leak: specific
  - finding: weaviate/api/schema-differs
    strength: usually
    leak: specific
  - finding: weaviate/logs/configured-differently
    strength: usually
    leak: specific
  - finding: weaviate/api/only-voter
    strength: sometimes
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
  - weaviate/replicas-diverged
explains:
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
        separate histories would be merged, and collections would be lost without an error.
    - text: >-
        Some collections may be unreadable in the data that is moved aside: those with a replication
        factor above 1 but below the number of nodes. The copy step reports this. Their files are
        not lost, so keep the folder before-repair. A deleted object comes back if an old node
        still has it.
  apply-fixes-of:
    - compose/weaviate/raft-join-differs
    - compose/weaviate/raft-join-incomplete
    - compose/weaviate/raft-expect-low
    - compose/weaviate/raft-expect-differs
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
        Collections that are missing from every schema are rebuilt from their folders. Nothing newer is
        overwritten, and you can repeat this step
      unless: [weaviate/api/collection-in-several]
      command: |-
        {define:old}
        {define:adopt}
        for node in {weaviate.aside.pairs}; do old $node && adopt $node && logtriage cluster copy --from http://localhost:{weaviate.free-port} --to http://localhost:{weaviate.kept.port} --yes; done; docker rm -f {weaviate.old-container} >/dev/null 2>&1
      expect: '"all there" for each node'
    - do: Copy the old data of the other nodes into the cluster
      why: >-
        each folder is opened by a temporary standalone node while the cluster keeps running.
        Collections that are missing from every schema are rebuilt from their folders. Nothing newer is
        overwritten, and you can repeat this step
      when: [weaviate/api/collection-in-several]
      command: |-
        {define:old}
        {define:adopt}
        {define:gather}
        for node in {weaviate.aside.pairs}; do old $node; docker rm -f {weaviate.old-container} >/dev/null 2>&1; gather ${node%:*}; old $node && adopt $node && logtriage cluster copy --from http://localhost:{weaviate.free-port} --to http://localhost:{weaviate.kept.port} --yes; done; docker rm -f {weaviate.old-container} >/dev/null 2>&1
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
    - do: On the nodes that kept their data, look for collections that are missing from the schema
      command: |-
        s=" $({weaviate.curl} -s localhost:{weaviate.kept.port}/v1/schema | grep -o '"class":"[^"]*"' | cut -d '"' -f 4 | tr 'A-Z\n' 'a-z ')"
        for n in {weaviate.services}; do for d in $({compose} exec -T $n sh -c 'cd {weaviate.data-path} && ls -d */*/lsm 2>/dev/null' </dev/null | cut -d / -f 1 | sort -u); do
          case "$s" in *" $d "*) ;; *) echo "$n: $d";; esac; done; done
      expect: >-
        no output. If a folder is listed: stop all nodes, move the data of the remaining nodes aside
        in the same way, start all nodes together, and copy the data back from every node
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
source: recordings raft-join-differs-per-node, repair-two-plus-one
