title: Memory usage made shards read-only
explanation: >-
  The Go heap exceeded MEMORY_READONLY_PERCENTAGE of GOMEMLIMIT. This node set its loaded shards to
  READONLY and refuses writes.
prior: rare
class: out-of-memory
applies-to: weaviate
evidence:
  - finding: weaviate/memory/set-readonly
    strength: always
    leak: uncommon
  - finding: weaviate/api/shards-read-only
    strength: always
    leak: specific
  - finding: weaviate/shard/read-only
    strength: usually
    leak: specific
requires: [weaviate/memory/set-readonly]
refuted-by:
  - finding: weaviate/api/shards-writable
    because: all checked shards are READY
over-when: [weaviate/disk/set-ready, weaviate/api/shards-writable]
risk-when:
  - finding: weaviate/memory/set-readonly
    explanation: memory usage exceeded MEMORY_READONLY_PERCENTAGE; no shard is read-only now.
leads-to: [weaviate/replicas-diverged]
explains: [weaviate/memory/*, weaviate/shard/*, weaviate/replication/*]
remedy:
  title: Remove the limit, or give the node more memory
  danger:
    - text: Data on tmpfs is lost when the container is recreated.
  steps:
    - do: Remove MEMORY_READONLY_PERCENTAGE, or raise GOMEMLIMIT
      for-each: weaviate.read-only
      set: {environment.MEMORY_READONLY_PERCENTAGE: null}
      otherwise:
        - do: Remove MEMORY_READONLY_PERCENTAGE, or raise GOMEMLIMIT
          set: {environment.MEMORY_READONLY_PERCENTAGE: null}
    - do: Recreate the container; the start sets the shards to READY
      for-each: weaviate.read-only
      why: a node with its data on tmpfs would be emptied, so there the shards are only set to READY
      command: |-
        if {run:df} -P {data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q .; then {up}; else
          {weaviate.curl} -s 'localhost:{port}/v1/nodes?output=verbose' | grep -o '"class":"[^{}]*READONLY' | sed 's/"class":"\([^"]*\)".*"name":"\([^"]*\)".*/\1 \2/' | sort -u |
            while read c s; do {weaviate.curl} -s -X PUT -H 'content-type: application/json' -d '{"status":"READY"}' "localhost:{port}/v1/schema/$c/shards/$s"; echo " $c $s"; done
        fi
      check: |-
        {weaviate.curl} -s 'localhost:{port}/v1/nodes?output=verbose' | grep -c READONLY
      expect: 0, also after some minutes of the usual load
    - do: Wait until it is ready
      command: |-
        {define:ready}
        ready {port} ready 40 || { {compose} exec -T {fetcher} sh -c 'df -P "${PERSISTENCE_DATA_PATH:-.}"' </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q . &&
          {compose} restart {fetcher} && ready {port}; }
      why: >-
        this node does not contact the others. If it stays alone, the command restarts another node,
        which then connects to it
      otherwise:
        - do: Wait until it is ready
          command: |-
            {define:ready}
            ready {port}
          for-each: weaviate.read-only
      for-each: weaviate.read-only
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
source: weaviate/weaviate adapters/repos/db/resource_use.go @v1.32.5
