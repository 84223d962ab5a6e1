title: A shard has damaged files
explanation:
  - text: >-
      A segment, write-ahead log, commit log or property length file cannot be read. The node still
      reports ready, but the shard serves no requests.
  - when: [weaviate/storage/segment-corrupt]
    text: "Seen on {weaviate/storage/segment-corrupt}."
prior: normal
class: data-damaged
applies-to: weaviate
evidence:
  - finding: weaviate/storage/segment-corrupt
    strength: always
    decisive: true
  - finding: weaviate/storage/segment-of-shard
    strength: sometimes
    leak: common
  - finding: weaviate/shard/load-failed
    strength: usually
    leak: specific
  - finding: weaviate/storage/commit-log-corrupt
    strength: sometimes
    leak: specific
  - finding: weaviate/storage/property-lengths-corrupt
    strength: sometimes
    leak: specific
  - finding: weaviate/storage/vector-index-unreadable
    strength: sometimes
    leak: specific
  - finding: weaviate/runtime/panic
    strength: sometimes
  - finding: weaviate/api/count-failed
    strength: usually
  - finding: weaviate/api/shards-not-loaded
    strength: usually
    leak: common
requires:
  - weaviate/storage/vector-index-unreadable
  - weaviate/storage/segment-corrupt
  - weaviate/shard/load-failed
  - weaviate/storage/commit-log-corrupt
  - weaviate/storage/property-lengths-corrupt
over-when: [weaviate/api/replicas-alike]
afterwards:
  - unless: [weaviate/api/replicas-alike]
    text: >-
      The damaged shards load again, but they may be empty or lack objects. Logs do not show that.
      Compare the counts with `logtriage cluster` before you delete the files that you moved aside.
leads-to: [weaviate/replicas-diverged]
explains: [weaviate/shard/reload-failed, weaviate/shard/init-panic, weaviate/storage/*, weaviate/api/*, weaviate/runtime/*, weaviate/replication/*]
next-check:
  command: |-
    {compose} logs {weaviate/storage/segment-corrupt} | grep -iE 'segment|shard'
  why: the line names the shard and the file
remedy:
  title: Replace the damaged replica from a healthy one
  danger:
    - text: >-
        Do not move away a whole shard of a collection with replication factor 1: all its objects
        would be gone. Do not stop a node whose data is on a tmpfs: that empties it.
  steps:
    - do: Move the damaged shard aside, inside the volume
      for-each: weaviate.with-damaged-shards
      why: >-
        it moves only if all undamaged nodes count the same objects, and never for a collection
        with tenants; nothing is deleted
      versions: ">=1.26.0 <1.37.0"
      command: |-
        {define:count}
        complete=$(for c in {weaviate.replicated}; do for n in {weaviate.pairs}; do
          echo " {weaviate/storage/segment-of-shard} " | grep -qF " ${n%:*} " || count ${n#*:} $c; done | sort -u | tr '\n' ' ' | grep -qx '[1-9][0-9]* ' && echo $c; done)
        if [ -n "$complete" ] && {run:df} -P {data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q .; then
          {run:sh} -c 'cd {data-path} && mkdir -p damaged && for d in */*; do echo "$1" | grep -qix "${d%/*}" || continue
            case " {weaviate.damaged.replicated} " in *" $(echo $d | tr / _) "*)
            for f in {weaviate/storage/segment-of-shard:path}; do [ ! -e $d/lsm/${f##*/lsm/} ] || mv $d damaged/; done;; esac; done; ls damaged' sh "$complete" </dev/null
          {restart}
        else echo "nothing was moved: the other nodes do not agree on a count, or the data is on a tmpfs"; fi
      expect: the name of the damaged shard. If it is missing, compare the counts with logtriage cluster
      otherwise: []
    - do: Move the folder of the damaged collection aside, inside the volume
      for-each: weaviate.with-damaged-shards
      why: >-
        it moves only if all undamaged nodes count the same objects, and never for a collection
        with tenants; nothing is deleted. On this version one damaged shard closes the whole
        collection. If several nodes are damaged, only the shard is moved
      versions: ">=1.37.0"
      command: |-
        {define:count}
        complete=$(for c in {weaviate.replicated}; do for n in {weaviate.pairs}; do
          echo " {weaviate/storage/segment-of-shard} " | grep -qF " ${n%:*} " || count ${n#*:} $c; done | sort -u | tr '\n' ' ' | grep -qx '[1-9][0-9]* ' && echo $c; done)
        if [ -n "$complete" ] && {run:df} -P {data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q .; then
          {run:sh} -c 'cd {data-path} && mkdir -p damaged && for d in */*; do echo "$1" | grep -qix "${d%/*}" || continue
            case " {weaviate.damaged.replicated} " in *" $(echo $d | tr / _) "*)
            m=$d; [ $(echo {weaviate/storage/segment-of-shard} | wc -w) -gt 1 ] || m=${d%/*}
            for f in {weaviate/storage/segment-of-shard:path}; do [ ! -e $d/lsm/${f##*/lsm/} ] || mv $m damaged/; done;; esac; done; ls damaged' sh "$complete" </dev/null
          {restart}
        else echo "nothing was moved: the other nodes do not agree on a count, or the data is on a tmpfs"; fi
      expect: the name of the damaged collection or shard. If it is missing, compare the counts with logtriage cluster
      otherwise: []
    - do: Move only the damaged file aside, if the shard has no other copy or several damaged ones
      for-each: weaviate.with-damaged-shards
      why: >-
        the objects in this file are lost unless a backup or another replica has them; the rest of
        the shard loads again. Send them again from their source
      command: |-
        if {run:df} -P {data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q . && {stop}; then
          {run:sh} -c 'cd {data-path} && for f in {weaviate.damaged.files}; do d=${f%/lsm/objects/*}; b=${f##*/}; to=damaged/${d##*/}
            [ -e $f ] && [ $d != $f ] && mkdir -p $to && mv ${f%/*}/${b%%.*}.* $to/ && ls $to; done' </dev/null
          {start}
        else echo "nothing was moved: the data may be on a tmpfs"; fi
      expect: the damaged files
      otherwise: []
    - do: Rename the property length files that are empty or cut off
      for-each: weaviate.with-damaged-counts
      when: [weaviate/storage/property-lengths-corrupt]
      command: |-
        {run:sh} -c 'cd {data-path} && for f in */*/proplengths; do [ -s $f ] && { [ "$(head -c 1 $f)$(tail -c 1 $f)" = "{}" ] || [ $(($(wc -c < $f) % 4096)) = 0 ]; } || mv $f $f.broken; done; ls */*/*.broken' </dev/null
        if {run:df} -P {data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q .; then {restart}; else echo "not restarted: the data may be on a tmpfs"; fi
      expect: the renamed files; no objects need to be restored
      otherwise: []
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
          for-each: weaviate.with-damaged-shards
      for-each: weaviate.with-damaged-shards
      when: [weaviate/storage/segment-of-shard]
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
          for-each: weaviate.with-damaged-counts
      for-each: weaviate.with-damaged-counts
      when: [weaviate/storage/property-lengths-corrupt]
      unless: [weaviate/storage/segment-of-shard]
    - do: Find the shards that do not load, and the reason
      unless: [weaviate/storage/segment-of-shard, weaviate/storage/property-lengths-corrupt]
      why: the lines do not name both a shard and its damaged file
      command: |-
        {all-logs} 2>&1 | grep -iE 'load.* shard|init.* shard|corrupt' | tail -n 20
    - do: List the shards that are still closed because of their vector index
      unless: [weaviate/storage/segment-of-shard, weaviate/storage/property-lengths-corrupt, compose/weaviate/data-path-not-on-volume]
      versions: ">=1.32.0"
      why: the log can name only one shard at a time, so repeat the steps from here until the list is empty
      command: |-
        {define:count}
        for n in {weaviate.pairs}; do
          {compose} logs ${n%:*} | grep -E 'error initializing shard.*runtime error|restore hnsw index' | grep -vE 'permission denied|too many open|no space|cannot allocate|context canceled' |
            tr -d '\\"' | sed -n -e 's/.* shard \([A-Za-z0-9]*\) of index \([A-Za-z0-9_]*\).*/\2 \1/p' -e 's/.*init shard \([A-Za-z0-9_]*\)_\([A-Za-z0-9]*\): hnsw index.*/\1 \2/p' | sort -u | while read folder shard; do
            c=$(printf '%s\n' {weaviate.collections} | grep -ix "$folder") && [ $(count ${n#*:} $c) = none ] && echo ${n%:*} $c $shard; done
        done > damaged-indexes.txt; cat damaged-indexes.txt
      expect: service, collection and shard. If the list is empty, the next steps move nothing
      otherwise: []
    - do: Move the listed collections with a factor above 1 aside on their node, to be refilled
      unless: [weaviate/storage/segment-of-shard, weaviate/storage/property-lengths-corrupt, compose/weaviate/data-path-not-on-volume]
      versions: ">=1.32.0"
      why: one moves only if all other nodes count the same objects. Nothing is deleted, so the disk needs room for a second copy
      command: |-
        {define:count}
        for n in {weaviate.pairs}; do s=${n%:*}; for c in {weaviate.replicated}; do grep -q "^$s $c " damaged-indexes.txt && [ $(count ${n#*:} $c) = none ] || continue
          if for p in {weaviate.ports}; do [ $p = ${n#*:} ] || count $p $c; done | sort -u | tr '\n' ' ' | grep -qx '[1-9][0-9]* ' &&
            {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q . && {compose} stop $s; then
            {compose} run --rm --no-deps -T --entrypoint sh $s -c 'cd {weaviate.data-path} && mkdir -p damaged && mv $1 damaged/ && ls damaged' sh $(echo $c | tr A-Z a-z) </dev/null
            {compose} start $s
          else echo "$c stays on $s: the other nodes do not agree on a count, or the data is on a tmpfs"; fi; done; done
      expect: the name of each moved collection
      otherwise: []
    - do: Rebuild the vector index of the listed shards with factor 1
      unless: [weaviate/storage/segment-of-shard, weaviate/storage/property-lengths-corrupt, compose/weaviate/data-path-not-on-volume]
      versions: ">=1.32.0"
      why: the objects and their vectors stay where they are. The command first says which two settings it needs. Named vectors are not rebuilt
      command: |-
        {define:ready}
        for n in {weaviate.pairs}; do s=${n%:*}; for c in {weaviate.collections}; do printf '%s\n' {weaviate.single} | grep -qx $c || continue
          shards=$(sed -n "s/^$s $c //p" damaged-indexes.txt); [ -n "$shards" ] || continue
          [ "$({compose} run --rm --no-deps -T --entrypoint sh $s -c 'echo $ASYNC_INDEXING $DEBUG_ENDPOINTS_ENABLED' </dev/null)" = "true true" ] ||
            { echo "set ASYNC_INDEXING and DEBUG_ENDPOINTS_ENABLED to true on $s, then repeat this step"; continue; }
          {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q . && {compose} stop $s || { echo "$s may be on a tmpfs"; continue; }
          shards=$({compose} run --rm --no-deps -T --entrypoint sh $s -c 'cd {weaviate.data-path}/$1 || exit; for h in $2; do i=$h/main.hnsw.commitlog.d
            [ ! -d $i ] || mv $i $i.broken.$(date +%s); done; ls -d */main.hnsw.commitlog.d.broken.*' sh $(echo $c | tr A-Z a-z) "$shards" </dev/null)
          {compose} up -d $s; ready ${n#*:} ready 120
          for h in $(echo "$shards" | cut -d / -f 1 | sort -u); do {compose} exec -T $s wget -S -O- "http://localhost:6060/debug/index/rebuild/vector?collection=$c&shard=$h" </dev/null; done; done; done
      expect: >-
        no output, or "202 Accepted" for each shard. After any other answer repeat this step, because
        vector search finds nothing in that shard. Remove the settings when vectorQueueSize in
        /v1/nodes?output=verbose has been 0 for a minute
      otherwise: []
    - do: Wait until all nodes are ready
      unless: [weaviate/storage/segment-of-shard, weaviate/storage/property-lengths-corrupt, compose/weaviate/data-path-not-on-volume]
      versions: ">=1.32.0"
      why: the first node does not contact the others. If it stays alone, this restarts another node, but none on tmpfs
      command: |-
        {define:ready}
        [ ! -s damaged-indexes.txt ] || ready {weaviate.first.port} ready 40 || for s in {weaviate.services}; do [ $s != {weaviate.first.service} ] &&
          {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs"' | grep -q . && {compose} restart $s && break; done
        for p in {weaviate.ports}; do ready $p || break; done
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
    - do: Check that no shard fails any more
      for-each: weaviate.with-damaged-shards
      command: |-
        {logs}
      expect: no line about a shard that cannot be loaded, after the last start
      otherwise: []
source: recordings segment-corrupt; weaviate/weaviate adapters/repos/db/lsmkv @v1.39.0
