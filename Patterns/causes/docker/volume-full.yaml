title: 'A volume or disk is full'
explanation: >-
  No space is left for writes, so databases refuse them or exit. Their data on disk is intact as
  long as nobody deletes files by hand.
prior: normal
class: disk-full
evidence:
  - finding: app/no-space
    strength: usually
    decisive: true
  - finding: redis/save-no-space
    strength: sometimes
    decisive: true
  - finding: postgres/no-space
    strength: sometimes
    decisive: true
  - finding: mariadb/no-space
    strength: sometimes
    decisive: true
  - finding: nginx/no-space
    strength: sometimes
    decisive: true
  - finding: weaviate/disk/no-space
    strength: sometimes
    decisive: true
  - finding: container/start-no-space
    strength: sometimes
    decisive: true
  - finding: compose/volume-size-small
    strength: sometimes
  - finding: redis/writes-refused
    strength: sometimes
  - finding: redis/background-save-failed
    strength: sometimes
  - finding: rabbitmq/disk-alarm
    strength: sometimes
  - finding: elasticsearch/flood-stage
    strength: sometimes
  - finding: elasticsearch/high-watermark
    strength: sometimes
  - finding: check/disk-full
    strength: sometimes
    decisive: true
requires:
  - check/disk-full
  - app/no-space
  - redis/save-no-space
  - postgres/no-space
  - mariadb/no-space
  - nginx/no-space
  - weaviate/disk/no-space
  - container/start-no-space
risk-when:
  - finding: check/disk-nearly-full
    explanation: 'a file system that the service writes to is nearly full'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - redis/snapshot-failed
  - rabbitmq/disk-alarm
  - weaviate/disk-read-only
  - weaviate/segment-corrupt
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
  - weaviate/replicas-diverged
explains: [a-stopped-service, redis/writes-refused, redis/background-save-failed, weaviate/*]
confused-with:
  - cause: docker/shm-too-small
    title: '/dev/shm'
    because: 'PostgreSQL logs the same message for shared memory, which is a different file system'
    when: [postgres/shm-too-small]
next-check:
  command: '{exec} df -h'
  why: 'the line with 100 % is the full one: a volume, the overlay (image store) or a tmpfs'
remedy:
  title: 'Free disk space or enlarge the volume'
  danger:
    - text: >-
        Do not delete database files or volumes by hand. `docker compose down -v` and `docker volume
        prune` destroy data.
    - when: [compose/volume-size-small]
      text: >-
        Stop all clients before the backup: later writes are lost when the volume is recreated.
    - when: [weaviate/disk/no-space]
      text: >-
        Objects written while the disk was full can be missing from that node's vector index, even
        when the counts match. Never replace a replica unless the other nodes hold all its objects.
        If DISK_USE_READONLY_PERCENTAGE is 0, set it back to 90 after the repair.
  apply-fixes-of: [compose/volume-size-small]
  steps:
    - do: 'Before you free any space, note which nodes are full and which collections were hit'
      when: [weaviate/disk/no-space]
      why: 'The node that logs the error is often not the full one. Later steps read these two files.'
      command: |-
        for s in {weaviate.services}; do
          { {compose} exec -T $s df -P {weaviate.data-path} 2>/dev/null || {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path}; } </dev/null | grep -q ' 100% ' && echo $s; done > full-nodes.txt
        {compose} logs {weaviate.services} | grep 'no space left' | grep -oE '[^/ ]+/[^/ ]+/(lsm/|proplengths|[^/ ]*hnsw)' | cut -d / -f 1 | sort -u > full-collections.txt
        grep . full-nodes.txt full-collections.txt
      expect: 'at least one node. If there is space again, write the services that were full into full-nodes.txt, one per line'
      otherwise:
        do: 'Check which file system is full. It can be that of another node'
        for-each: services
        command: '{run:df} -h'
    - do: 'Back up the fixed-size volume before you enlarge it. Writes that did not fit are not in the backup'
      for-each: compose/volume-size-small
      command: |-
        [ ! -s {service}-data.tar ] || mv {service}-data.tar {service}-data.tar.$(date +%s)
        {exec} tar -C {data-path} -cf - . > {service}-data.tar || : > {service}-data.tar; ls -l {service}-data.tar
      expect: 'a file of more than 0 bytes. If tar reports an error, stop the clients and repeat this step'
      otherwise: []
    - do: 'Raise the size of the volume. This shows where it is set'
      when: [compose/volume-size-small]
      unless: [weaviate/disk/no-space]
      command: 'grep -n -i size {compose-file}'
      otherwise: []
    - do: 'Free space on the full disk, or enlarge it. This shows what Docker uses, and deletes nothing'
      command: 'docker system df'
      unless: [compose/volume-size-small]
    - do: 'Recreate the volume with its new size. This empties it, so answer y only if the backup above succeeded'
      unless: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      command: |-
        if [ -s {service}-data.tar ] && tar -tf {service}-data.tar >/dev/null; then {up}; else echo "there is no backup; nothing was changed"; fi
      otherwise: []
    - do: 'Restore the saved data'
      unless: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      why: 'The first container keeps the volume mounted. An in-memory volume loses its data when no container uses it.'
      command: |-
        room=$({run:df} -Pk {data-path} </dev/null | awk 'NR == 2 { print $4 }')
        if [ -s {service}-data.tar ] && tar -tf {service}-data.tar >/dev/null && [ "${room:-0}" -gt $(($(wc -c < {service}-data.tar) / 1024)) ]; then
          {compose} run --rm -d --no-deps --entrypoint sleep {service} 300 && {stop} &&
            {run:sh} -c 'cd {data-path} && mkdir before-restore && for f in * .[!.]*; do [ "$f" = before-restore ] || [ ! -e "$f" ] || mv "$f" before-restore/ || exit; done && tar -xf -' < {service}-data.tar &&
            {start}
        else echo "there is no backup, or no room for it: nothing was restored. Keep the tar file"; fi
      check: '{exec} df -h {data-path}'
      expect: 'less than 100%. If no data is missing, you can delete the folder before-restore'
      otherwise: []
    - do: 'Check whether the other nodes can refill the full one. Only then raise the size in the compose file'
      when: [weaviate/disk/no-space]
      why: 'A new size empties the volume. That is safe if only one node is full and the others hold all its objects.'
      command: |-
        {define:count}
        s=$(cat full-nodes.txt); port=; for n in {weaviate.pairs}; do [ ${n%:*} != "$s" ] || port=${n#*:}; done
        safe=; for n in {compose/volume-size-small}; do [ $n != "$s" ] || safe=$s; done
        {weaviate.curl} -sf localhost:{weaviate.any.port}/v1/schema > schema-now.json && ! grep -qE '"factor": *1([^0-9]|$)' schema-now.json || safe=
        [ -z "$safe" ] || for c in {weaviate.filled}; do
          others=$(for p in {weaviate.ports}; do [ $p = $port ] || count $p $c; done | sort -u)
          [ "$others" -ge "$(count $port $c)" ] 2>/dev/null || safe=; done
        echo $safe > refill-node.txt
        if [ -n "$safe" ]; then echo "raise the size for $s:"; grep -n -i size {compose-file}; else echo "do not change the size"; fi
      otherwise: []
    - do: 'If you raised the size, recreate the volume and answer y. Keep the tar file until the counts are right'
      when: [weaviate/disk/no-space]
      command: |-
        for s in {compose/volume-size-small}; do
          if grep -qsx $s refill-node.txt && [ -s $s-data.tar ] && tar -tf $s-data.tar >/dev/null; then rm refill-node.txt; {compose} up -d $s && echo the other nodes refill {weaviate.filled}
          else echo "$s keeps its volume"; fi; done
      otherwise: []
    - do: 'If a tmpfs is still full, double its size in place and restart its node'
      when: [weaviate/disk/no-space]
      for-each: compose/volume-size-small
      why: >-
        A node reports a full disk until it restarts. A tmpfs is emptied when no container uses it,
        so a second container keeps it mounted. Keep the tar file, and move this data to a disk soon.
      command: |-
        {exec} df -Pk {data-path} </dev/null | awk '$1 == "tmpfs" && $5 == "100%" { print $2 * 2, $6 }' | while read k m; do
          sudo mount -o remount,size=${k}k "$(docker inspect --format '{{range .Mounts}}{{if eq .Destination "'$m'"}}{{.Source}}{{end}}{{end}}' {container})" &&
            [ -s {service}-data.tar ] && {compose} run --rm -d --no-deps --entrypoint sleep {service} 600 && {restart} || echo {service} was not restarted; done
      check: '{exec} df -h {data-path}'
      expect: 'less than 100%. If it is no tmpfs, enlarge it on the host and restart the node'
      otherwise: []
    - do: 'After you have freed space, restart the nodes that were full'
      when: [weaviate/disk/no-space]
      unless: [compose/volume-size-small]
      why: 'A node keeps reporting a full disk until it restarts.'
      command: |-
        for s in $(cat full-nodes.txt); do
          if {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs" && $5 != "100%"' | grep -q .; then {compose} restart $s
          else echo "$s was not restarted: it is still full, or on a tmpfs, which a restart empties"; fi; done
      otherwise:
        do: 'After you have freed space, restart the node that was full. Do not if its data is on a tmpfs: a restart empties it'
        for-each: services
        command: |-
          {exec} sh -c 'df -P "${PERSISTENCE_DATA_PATH:-.}"' </dev/null | grep '^tmpfs' || {restart}
    - do: 'Stop the clients, then replace the replicas that were hit, even if their counts look right'
      when: [weaviate/disk/no-space]
      unless: [compose/volume-size-small, compose/weaviate/data-path-not-on-volume]
      versions: ">=1.26.0"
      why: >-
        Half-written objects are missing from the vector index. A replica is moved into the folder
        damaged only if one node was full, the others agree on the count and hold no fewer objects,
        and there is room for a second copy. Delete that folder when the counts are equal again.
      command: |-
        {define:count}
        {define:ready}
        s=$(cat full-nodes.txt); port=; move=; for n in {weaviate.pairs}; do [ ${n%:*} != "$s" ] || port=${n#*:}; done
        [ -z "$port" ] || { ready $port ready 60; for c in {weaviate.replicated}; do grep -qix $c full-collections.txt || continue
          own=$(count $port $c | sed s/none/0/); others=$(for p in {weaviate.ports}; do [ $p = $port ] || count $p $c; done | sort -u)
          case $others in ''|0|none|*[[:space:]]*) ;; *) [ $others -lt $own ] || move="$move $(echo $c | tr A-Z a-z)";; esac; done; }
        if [ -n "$move" ] && {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs" && $5 != "100%"' | grep -q .; then
          {compose} stop $s && {compose} run --rm --no-deps -T --entrypoint sh $s -c 'cd {weaviate.data-path} && [ $(du -sck $1 | tail -n 1 | cut -f 1) -lt $(df -Pk . | { read x; read x x x room x; echo $room; }) ] && mkdir -p damaged && mv $1 damaged/' sh "$move" </dev/null &&
            for f in $(echo $move); do sed -i.bak "/^$f\$/d" full-collections.txt; done
          {compose} up -d $s
        fi; sed 's/^/not replaced: /' full-collections.txt
      expect: 'no line with "not replaced". On that node, vector search can miss objects of such a collection'
      otherwise: []
    - do: 'Rebuild the vector index of the collections with factor 1, and let the clients resend refused writes'
      when: [weaviate/disk/no-space]
      unless: [compose/volume-size-small, compose/weaviate/data-path-not-on-volume]
      versions: ">=1.32.0"
      why: >-
        The objects stay where they are. The command first says which two settings it needs. Indexes
        of named vectors and of tenants are not rebuilt.
      command: |-
        {define:ready}
        left=$(for c in {weaviate.collections}; do printf '%s\n' {weaviate.single} | grep -qx $c && grep -qix $c full-collections.txt && echo $c; done)
        [ -z "$left" ] || for n in {weaviate.pairs}; do s=${n%:*}; grep -qx $s full-nodes.txt || continue
          [ "$({compose} run --rm --no-deps -T --entrypoint env $s </dev/null | grep -cE '^(ASYNC_INDEXING|DEBUG_ENDPOINTS_ENABLED)=true')" = 2 ] ||
            { echo "set ASYNC_INDEXING and DEBUG_ENDPOINTS_ENABLED to true on $s, then repeat this step"; continue; }
          {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs" && $5 != "100%"' | grep -q . && {compose} stop $s || { echo "$s is full or on a tmpfs"; continue; }
          shards=$({compose} run --rm --no-deps -T --entrypoint sh $s -c 'cd {weaviate.data-path} && for c in $1; do for h in $(echo $c | tr A-Z a-z)/*/; do i=${h}main.hnsw.commitlog.d
            [ ! -d $i ] || mv $i $i.broken.$(date +%s); ls -d $i.broken.* >/dev/null 2>&1 && echo "collection=$c&shard=$(basename $h)"; done; done' sh "$left" </dev/null)
          {compose} up -d $s; ready ${n#*:} ready 120
          for h in $(echo $shards); do {compose} exec -T $s wget -S -O- "http://localhost:6060/debug/index/rebuild/vector?$h" </dev/null; done; done
      expect: >-
        no output, or "202 Accepted" for each shard. After any other answer repeat this step, because
        vector search finds nothing in that shard. Remove the settings when indexing has finished
      otherwise: []
    - do: 'If the service does not go on by itself, start it'
      command: '{start}'
      unless: [weaviate/disk/no-space, compose/volume-size-small]
    - do: 'Wait until all nodes are ready'
      when: [weaviate/disk/no-space]
      why: 'The first node does not contact the others. If it stays alone, this restarts another node, but none on tmpfs.'
      command: |-
        {define:ready}
        ready {weaviate.first.port} ready 40 || for s in {weaviate.services}; do [ $s != {weaviate.first.service} ] &&
          {compose} run --rm --no-deps -T --entrypoint df $s -P {weaviate.data-path} </dev/null | awk 'NR == 2 && $1 != "tmpfs" && $5 != "100%"' | grep -q . && {compose} restart $s && break; done
        for p in {weaviate.ports}; do ready $p || break; done
      otherwise: []
    - do: Enable async replication, so that Weaviate repairs replicas automatically
      why: before 1.38 it is off by default, so a replica does not get the objects that it missed
      when: [weaviate/disk/no-space]
      unless: [compose/weaviate/async-replication-disabled]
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
    - do: Wait until the replicas have caught up; this version repairs them automatically
      when: [weaviate/disk/no-space]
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
      for-each: weaviate/disk/no-space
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
      when: [weaviate/disk/no-space]
      unless: [compose/volume-size-small, compose/weaviate/data-path-not-on-volume]
      why: >-
        nodes that start together can get each other's old IP address; they then exit after ten
        minutes
      command: |-
        if {compose} logs --since 5s {weaviate.together} | grep -q 'attempting to join' &&
          ! for s in {weaviate.together}; do {compose} exec -T $s df -P {weaviate.data-path} </dev/null; done | grep '^tmpfs'; then
          {compose} stop {weaviate.together}
          for s in {weaviate.together}; do {compose} run --rm -d --no-deps --entrypoint sleep $s 120; done
          {compose} start {weaviate.together}
        fi
      check: |-
        {compose} logs --since 5s {weaviate.together} | grep -c 'attempting to join'
      expect: '0, after one minute. If a node is still not ready then, restart the leader'
      otherwise: []
source: 'see the sources of its signatures and checks'
