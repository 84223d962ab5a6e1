title: Async replication is off for the cluster
explanation: >-
  ASYNC_REPLICATION_DISABLED turns off repair for the whole cluster, regardless of the collection
  settings. Replicas that missed writes do not catch up.
prior: normal
class: setting-missing
applies-to: weaviate
evidence:
  - finding: compose/weaviate/async-replication-disabled
    strength: always
    leak: uncommon
  - finding: weaviate/api/counts-differ
    strength: always
    leak: uncommon
requires: [compose/weaviate/async-replication-disabled]
refuted-by:
  - finding: weaviate/api/several-leaders
    because: the replicas are in separate RAFT clusters
  - finding: weaviate/api/replicas-alike
    because: all replicas hold the same number of objects
risk-when:
  - finding: compose/weaviate/async-replication-disabled
    explanation: >-
      ASYNC_REPLICATION_DISABLED is set: a replica that misses writes is not repaired, regardless of
      the collection settings.
remedy:
  title: Repair the replicas, and remove ASYNC_REPLICATION_DISABLED
  danger:
    - text: docker compose restart does not apply the changed file.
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
    - do: Restart the nodes one at a time
      command: |-
        {define:ready}
        {define:back}
        for n in {weaviate.pairs}; do {compose} up -d --no-deps ${n%:*} && back ${n#*:} || break; done
      expect: one line for each node. The command stops if a node does not come back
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
      expect: '0, after one minute. If a node is still not ready then, restart the leader'
      otherwise: []
source: weaviate/weaviate adapters/repos/db/index.go @v1.32.5; recordings async-disabled-cluster-wide
