title: Disk usage made shards read-only
explanation:
  - text: >-
      Disk usage exceeded DISK_USE_READONLY_PERCENTAGE, so this node set its loaded shards to
      READONLY and refuses writes that need them. ONE and QUORUM writes still succeed (200) on the
      other nodes, so the replicas drift apart.
  - versions: "<1.36.0"
    text: This version does not set them back to READY when space is free again.
  - unless: [weaviate/api/shards-read-only]
    text: >-
      If you have already set them to READY, check with `logtriage cluster`: the node logs that only
      at the debug level.
prior: normal
class: disk-full
applies-to: weaviate
evidence:
  - finding: weaviate/api/shards-read-only
    strength: always
    decisive: true
  - finding: weaviate/disk/set-readonly
    strength: always
    leak: uncommon
  - finding: weaviate/shard/read-only
    strength: usually
    leak: specific
    versions: ">=1.30.18 <1.31, >=1.31.12 <1.32, >=1.32.5"
  - finding: weaviate/api/counts-differ
    strength: sometimes
requires: [weaviate/disk/set-readonly, weaviate/shard/read-only]
refuted-by:
  - finding: weaviate/memory/set-readonly
    because: memory, not the disk, exceeded its threshold
over-when: [weaviate/disk/set-ready, weaviate/api/shards-writable]
risk-when:
  - finding: weaviate/shard/read-only
    explanation: >-
      Shards were read-only because the disk was nearly full. They accept writes again. Up to 1.35,
      the protection against a full disk stays off until the node restarts. Watch the disk until
      then. If the data is on a tmpfs, move it to a disk first: a restart deletes it.
  - finding: weaviate/disk/set-readonly
    explanation: >-
      Disk usage is above DISK_USE_READONLY_PERCENTAGE, so shards can become read-only. None is now,
      because no shard was loaded when this was logged. Loaded shards will be the next time that the
      limit is exceeded.
afterwards: >-
  Writes that were refused must be sent again, and this node may lack others. Check that the disk has
  room: a restart also makes shards writable on a disk that is still full.
leads-to: [weaviate/replicas-diverged]
explains: [weaviate/disk/*, weaviate/shard/*, weaviate/replication/*, weaviate/api/request-failed]
next-check:
  command: |-
    {compose} exec {weaviate/disk/set-readonly} df -h
  why: the percentage is of the whole file system, other containers included
remedy:
  title: Free disk space, then make the shards writable
  danger:
    - text: >-
        Do not restart the node or set the shards to READY before you have freed space. That turns
        the protection off, and the disk fills up. Do not delete files in the data path.
  steps:
    - do: Check how full the disk is
      for-each: weaviate.read-only
      command: |-
        {exec} df -h {data-path}
      expect: >-
        If Use% is below DISK_USE_READONLY_PERCENTAGE (90 if it is not set), there is enough space: go on
        with the shards. If Filesystem is tmpfs, the data is in memory, and a restart deletes this node's
        data
    - do: >-
        Free space on that disk: remove files that do not belong to Weaviate, or enlarge the disk
    - do: If the volume is a tmpfs, double its size while the node runs
      for-each: weaviate.read-only
      when: [compose/volume-size-small]
      why: the new size lasts until the node stops
      command: |-
        {exec} df -Pk {data-path} </dev/null | awk '$1 == "tmpfs" { print $2 * 2, $6 }' | while read k m; do
          sudo mount -o remount,size=${k}k "$(docker inspect --format '{{range .Mounts}}{{if eq .Destination "'$m'"}}{{.Source}}{{end}}{{end}}' {container})"; done
      otherwise: []
    - do: After you have freed space, set the shards back to READY
      for-each: weaviate.read-only
      versions: "<1.36.0"
      why: >-
        this version does not do it automatically. The protection against a full disk stays off
        until the node restarts, so watch the disk
      command: |-
        full=; for s in {weaviate.services}; do
          {compose} exec -T $s sh -c 'df -P "${PERSISTENCE_DATA_PATH:-.}" | { read x; read x all used x; l=${DISK_USE_READONLY_PERCENTAGE:-90}; [ $l = 0 ] || [ $((used*100/all)) -lt $l ] || echo full; }' </dev/null | grep -q full && full="$full $s"; done
        if [ -n "$full" ]; then echo "nothing was changed; still above the limit:$full"; else
          {weaviate.curl} -s 'localhost:{port}/v1/nodes?output=verbose' | grep -o '"class":"[^{}]*READONLY' | sed 's/"class":"\([^"]*\)".*"name":"\([^"]*\)".*/\1 \2/' | sort -u |
            while read c s; do {weaviate.curl} -s -X PUT -H 'content-type: application/json' -d '{"status":"READY"}' "localhost:{port}/v1/schema/$c/shards/$s"; echo " $c $s"; done
        fi
      check: |-
        {weaviate.curl} -s 'localhost:{port}/v1/nodes?output=verbose' | grep -c READONLY
      expect: '0'
    - do: Wait until the shards are writable; this version resets them automatically within seconds
      for-each: weaviate.read-only
      versions: ">=1.36.0"
      command: |-
        {weaviate.curl} -s 'localhost:{port}/v1/nodes?output=verbose' | grep -c READONLY
      expect: '0'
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
source: recordings disk-threshold-crossed, disk-read-only; weaviate/weaviate adapters/repos/db/resource_use.go @v1.32.5
