# The shell functions that the steps of own causes can define with {define:NAME}; no shipped cause uses them.
# Names in braces are those of the steps. The functions need a POSIX shell, curl, sed, grep and awk.

# `ready PORT [live] [SECONDS]` waits, at most ten minutes, and says where to look then.
- name: ready
  text: |-
    ready() { end=$(($(date +%s)+${3:-600})); until curl -sf -m 5 -o /dev/null localhost:$1/v1/.well-known/${2:-ready}; do
      [ $(date +%s) -lt $end ] || { echo "port $1 is not ${2:-ready} after ${3:-600} seconds. The last lines say what it waits for:"; {compose} logs --tail 20; return 1; }; sleep 2; done; echo "port $1 is ${2:-ready}"; }

# `count PORT COLLECTION` prints how many objects the node itself holds, or `none`.
# Without the filter, a node of 1.37 or later queries all replicas.
- name: count
  text: |-
    count() { {weaviate.curl} -s -m 60 localhost:$1/v1/graphql -H 'content-type: application/json' -d '{"query":"{ Aggregate { '$2'(where:{path:[\"id\"],operator:Like,valueText:\"*\"}) { meta { count } } } }"}' | sed -n 's/.*"count": *\([0-9]*\).*/\1/p' | grep . || echo none; }

# `back PORT` waits until a node is ready and sees all others.
# Neither is enough alone: a node is ready where others refuse it, and is called healthy while
# it is not ready. Old releases do not list their peers.
- name: back
  text: |-
    back() { ready $1 || return; i=0; while n=$({weaviate.curl} -s -m 5 localhost:$1/v1/cluster/statistics | grep -o '"status":"HEALTHY"' | wc -l); [ $n -gt 0 ] && [ $n -lt {weaviate.count} ]; do i=$((i+1))
      [ $i -lt 90 ] || { echo "port $1 sees only $n of {weaviate.count} nodes"; return 1; }; sleep 2; done; }

# `old SERVICE:NODE` opens the data in `before-repair` as a standalone node.
# The first of its two starts, under another name, makes the shards of others readable.
- name: old
  text: |-
    old() { for h in old ${1#*:}; do docker rm -f {weaviate.old-container} >/dev/null 2>&1
      {compose} run -d --no-deps --name {weaviate.old-container} --publish={weaviate.free-port}:8080 -e PERSISTENCE_DATA_PATH={weaviate.data-path}/before-repair -e CLUSTER_HOSTNAME=$h -e CLUSTER_JOIN= -e RAFT_JOIN= -e RAFT_BOOTSTRAP_EXPECT=1 -e RAFT_ENABLE_ONE_NODE_RECOVERY=true -e RAFT_FORCE_ONE_NODE_RECOVERY=true ${1%:*} >/dev/null || return
      i=0; until curl -sf -m 5 -o /dev/null localhost:{weaviate.free-port}/v1/.well-known/ready 2>/dev/null; do i=$((i+1))
        [ $i -lt 300 ] && [ -n "$(docker ps --quiet --filter name={weaviate.old-container})" ] || { echo "the old data of ${1%:*} does not open; its last lines:"; docker logs --tail 20 {weaviate.old-container} 2>&1; return 1; }; sleep 2; done; done; }

# `adopt SERVICE:NODE` rebuilds collections that no schema names, while the old data is open.
# The name of a collection is read from the RAFT log, since folders are in lower case.
- name: adopt
  text: |-
    adopt() { d={weaviate.data-path}/before-repair; s=$({weaviate.curl} -s localhost:{weaviate.free-port}/v1/schema)
      case $s in *'"classes":'*) ;; *) echo "the old data of ${1%:*} does not send its schema"; return 1;; esac
      s=" $(printf '%s' "$s" | grep -o '"class":"[^"]*"' | cut -d '"' -f 4 | tr 'A-Z\n' 'a-z ')"
      for l in $(docker exec {weaviate.old-container} sh -c "cd $d && ls -d */*/lsm" 2>/dev/null | cut -d / -f 1 | sort -u); do
        case "$s" in *" $l "*) continue;; esac; case $l in *.lost) continue;; esac
        c=$(docker exec {weaviate.old-container} sh -c "cd $d && cat raft/raft.db" | grep -aoi "\"class\":\"$l\"" | head -n 1 | cut -d '"' -f 4)
        [ -n "$c" ] || { echo "$l: nothing tells how this collection was written; keep before-repair"; continue; }
        n=$(docker exec {weaviate.old-container} sh -c "cd $d && mv $l $l.lost && ls $l.lost" | wc -l)
        {weaviate.curl} -s -o /dev/null -w "$c: no schema named it; made again: %{http_code}\n" -X POST -H 'Content-Type: application/json' localhost:{weaviate.free-port}/v1/schema -d '{"class":"'$c'","vectorizer":"none","replicationConfig":{"factor":1},"shardingConfig":{"desiredCount":'$((n))'}}'
        {weaviate.curl} -s -o /dev/null "localhost:{weaviate.free-port}/v1/objects?class=$c&limit=1"
        docker rm -f {weaviate.old-container} >/dev/null; {compose} run --rm --no-deps -T --entrypoint sh ${1%:*} -c "cd $d/$l && set -- \$(ls) && for o in \$(ls ../$l.lost); do rm -rf \$1 && cp -a ../$l.lost/\$o \$1 && shift; done"
        old $1 || return; done; }

# `gather SERVICE` fetches what other volumes hold of the old data of a service.
- name: gather
  text: |-
    gather() { for s in {weaviate.services}; do [ $s != $1 ] || continue; for b in {weaviate.data-path} {weaviate.data-path}/before-repair; do
      e=$({compose} exec -T $1 sh -c 'cd {weaviate.data-path}/before-repair && for x in */*/lsm/objects; do [ -n "$(find $x -type f -size +0)" ] || echo ${x%/lsm/objects}; done' </dev/null | tr '\n' ' ')
      g=$({compose} exec -T $s sh -c "cd $b 2>/dev/null && for x in $e; do [ -z \"\$(find \$x/lsm/objects -type f -size +0 2>/dev/null)\" ] || echo \$x; done" </dev/null | tr '\n' ' ')
      [ -z "$g" ] || { {compose} exec -T $s tar -C $b -c $g </dev/null | {compose} exec -T $1 sh -c "cd {weaviate.data-path}/before-repair && rm -r $g && tar x" && echo "$g from $s"; }
    done; done; }

# `$look` prints which of some names the data in a folder can have.
# They are those of the owners of each shard with objects. `choose` gives each line's first word
# one of the names behind it.
- name: names
  text: |-
    look='cd "$1" && [ -e raft/raft.db ] || exit 0; shift
    src() { cat raft/raft.db; grep -ohs "\"schema\":\"[^\"]*" raft/snapshots/*/state.bin | sed "s/.*\"//" | while read -r b; do echo "$b" | busybox base64 -d; done; }
    for n; do fits=$n; for d in */*/; do d=${d%/}; [ "$(ls -A $d/lsm/objects 2>/dev/null)" ] || continue
    o=$(src | grep -ao "\"name\":\"${d##*/}\"[^}]*" | grep -o "belongsToNodes[^]]*"); case "$o" in ""|*"\"$n\""*) ;; *) fits=; esac; done
    [ -z "$fits" ] || echo "$n"; done'
    choose() { awk '{ n[$1]++; can[$1,$2] = 1; all[$2] }
      END { for (s in n) left++
        while (left-- > 0) { best = ""; name = ""
          for (s in n) if (!(s in done) && (best == "" || n[s] < n[best] || n[s] == n[best] && s < best)) best = s
          for (x in all) if (can[best,x] && !(x in taken) && (name == "" || x < name)) name = x
          done[best]; if (name == "") { print best, "fits no name that is left" > "/dev/stderr"; continue }
          taken[name]; print best, name; for (s in n) if (can[s,name]) n[s]-- } }'; }
