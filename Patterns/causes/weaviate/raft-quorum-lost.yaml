title: RAFT has lost its quorum
explanation:
  - text: >-
      Too few voters are up and reachable to elect a leader, so the readiness check returns 503.
      Schema changes fail, and so do object writes at every consistency level, because they look up
      the collection on the leader. Reads at level ONE may still work.
  - when: [weaviate/api/leader-lost]
    text: 'Voters: {weaviate/api/leader-lost:voters}; not in gossip: {weaviate/api/leader-lost:away}.'
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/api/leader-lost
    strength: always
    leak: specific
  - finding: weaviate/api/no-leader
    strength: always
    leak: common
  - finding: weaviate/api/request-without-leader
    strength: sometimes
    leak: common
  - finding: weaviate/api/not-ready
    strength: always
    leak: common
  - finding: weaviate/raft/quorum-lost-stepping-down
    strength: usually
    leak: uncommon
  - finding: weaviate/raft/leader-not-found
    strength: usually
    leak: common
  - finding: weaviate/raft/election-timeout
    strength: usually
    leak: common
  - finding: weaviate/raft/heartbeat-failed
    strength: usually
    leak: common
  - finding: weaviate/logs/leader-lost-for-good
    strength: always
    leak: specific
  - finding: weaviate/api/node-missing
    strength: usually
  - finding: container/stopped
    strength: sometimes
    leak: common
  - finding: container/exited-nonzero
    strength: sometimes
    leak: common
requires:
  - weaviate/api/leader-lost
  - weaviate/logs/leader-lost-for-good
refuted-by:
  - finding: weaviate/api/one-leader
    because: the responding nodes have a leader, so a majority is up
  - finding: weaviate/api/bootstrap-waiting
    because: the cluster has never formed
  - finding: weaviate/api/configuration-of-other-names
    because: the voters on disk are names that no node has any more
over-when: [weaviate/api/whole]
leads-to: [weaviate/node-down]
explains:
  - weaviate/raft/*
  - weaviate/gossip/*
  - weaviate/api/node-unhealthy
  - weaviate/api/schema-without-leader
  - weaviate/api/alone-in-gossip
  - weaviate/api/unreachable
confused-with:
  - cause: weaviate/raft-expect-unmet
    title: RAFT_BOOTSTRAP_EXPECT
    because: it is used only at the first start; this cluster already has a configuration on disk.
    when: [weaviate/api/leader-lost]
  - cause: authorization
    title: "403 on /v1/schema"
    because: here it means that there is no leader; it is not a permission problem.
    when: [weaviate/api/schema-without-leader]
next-check:
  command: |-
    {compose} ps -a
  why: look for voters that are stopped or keep exiting
remedy:
  title: Bring the missing voters back with their data
  danger:
    - text: >-
        Do not use RAFT_FORCE_ONE_NODE_RECOVERY, and do not empty the volume of a voter: the
        objects of the other nodes would be out of reach.
    - text: docker compose start does nothing for a container that was removed.
      when: [weaviate/api/voters-without-service]
  steps:
    - do: List all voters in the settings of the remaining nodes
      when: [weaviate/api/voters-without-service]
      for-each: weaviate.nodes
      set:
        environment.RAFT_JOIN: '{weaviate.all-voters}'
        environment.RAFT_BOOTSTRAP_EXPECT: '{weaviate.all-count}'
      otherwise: []
    - do: Find the volumes of the voters that were removed from the compose file
      when: [weaviate/api/voters-without-service]
      why: the data contains the name of its node
      command: |-
        {define:names}
        p=$(docker inspect --format '{{index .Config.Labels "com.docker.compose.project"}}' {container})
        for v in $(docker volume ls --quiet --filter label=com.docker.compose.project=$p); do [ -n "$(docker ps --quiet --filter volume=$v)" ] ||
          docker run --rm --network none -v $v:/old:ro --entrypoint sh {weaviate.left.image} -c "$look" sh /old {weaviate.lost-voters} </dev/null | sed "s/^/$v /"; done | choose > old-names.txt; cat old-names.txt
      expect: >-
        a volume for each of {weaviate.lost-voters}. If one is missing, it was deleted: that node
        starts empty and gets its data from the others
      otherwise:
        - do: Find the volume of each voter that was removed from the compose file
    - do: Write their services into {compose-file} again, as copies of {weaviate.left.service}
      when: [weaviate/api/voters-without-service]
      why: >-
        each gets its old volume, its old name and its own host port, and joins
        {weaviate.left.service}. A copy of the old file is kept in the same folder
      command: |-
        if [ ! -s old-names.txt ]; then echo "no volume was found"; elif [ -e {compose-file}.before ]; then echo "this was done before:" {compose-file}.before; else
        cp {compose-file} {compose-file}.before; awk -v left='{weaviate.left.service}' -v node='{weaviate.left.node}' -v port='{weaviate.left.port}' -v volume='{weaviate.left.volume}' -v join='{weaviate.left.address}' -v free='{weaviate.free-port}' '
          function put(t, w, out) { while (match(t, /[A-Za-z0-9_.-]+/)) { w = substr(t, RSTART, RLENGTH)
            out = out substr(t, 1, RSTART - 1) (w in new ? new[w] : w); t = substr(t, RSTART + RLENGTH) } print out t }
          function copies(i, j, t) { for (i = 1; i <= k; i++) for (j = 1; j <= lines; j++) { t = block[j]
            split("", new); new[port] = free + i; new[volume] = name[i] "-data"
            if (j == 1) new[left] = name[i]
            if (t ~ /container_name:|CLUSTER_JOIN/) continue
            if (t ~ /CLUSTER_HOSTNAME/) { new[node] = name[i]; put(t); new[node] = join; sub(/CLUSTER_HOSTNAME/, "CLUSTER_JOIN", t) }
            put(t) } lines = 0 }
          FNR == NR { source[++k] = $1; name[k] = $2; next }
          { match($0, /^ */); deep = RLENGTH }
          lines && NF && $1 !~ /^#/ && deep <= pad { copies() }
          !lines && !done && $1 == left ":" && deep { pad = deep; done = 1; lines = 1; block[1] = $0; print; next }
          lines { block[++lines] = $0 }
          { print }
          /^volumes:/ { for (i = 1; i <= k; i++) print "  " name[i] "-data: {name: " source[i] ", external: true}" }
          END { if (lines) copies() }' old-names.txt {compose-file}.before > {compose-file}; fi
      check: |-
        {compose} config --services
      expect: >-
        {weaviate.left.service} and {weaviate.lost-voters}
      otherwise:
        - do: >-
            Add their services back to the compose file. Each needs its old volume, its old
            CLUSTER_HOSTNAME and its own host port, and must join {service}. List all of them in
            RAFT_JOIN on every node
    - do: Start all nodes, with their volumes as they are
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
      unless: [weaviate/api/voters-without-service]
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
      unless: [weaviate/api/voters-without-service]
    - do: Start all nodes
      when: [weaviate/api/voters-without-service]
      command: |-
        {compose} up -d
      check: |-
        {compose} logs --since 5s | grep -c 'attempting to join'
      expect: '0, after one minute'
    - do: Wait a minute after the start. If nodes are still trying to join, this command gives them new addresses
      when: [weaviate/api/voters-without-service]
      why: >-
        nodes that start together can get each other's old IP address; they then exit after ten
        minutes
      command: |-
        if {compose} logs --since 5s | grep -q 'attempting to join'; then
          nodes() { {compose} ps --all --format '{{.Service}} {{.Image}}' | awk '$2 ~ /weaviate(:|@|$)/ { print $1 }' | sort -u; }
          for s in $(nodes); do {compose} stop $s; done
          for s in $(nodes); do {compose} run --rm -d --no-deps --entrypoint sleep $s 120; done
          {compose} start $(nodes)
        fi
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
    - do: Optional, if you want to run only {weaviate.left.service}. This changes nothing; it prints what to do next
      when: [weaviate/api/voters-without-service]
      versions: ">=1.32.0"
      why: >-
        one-node recovery is safe only after every shard has been copied to that node. First stop
        the clients and wait until logtriage cluster shows equal counts. Most releases also need
        REPLICA_MOVEMENT_ENABLED set to true on all nodes
      command: |-
        api=localhost:{weaviate.left.port}/v1; keep={weaviate.left.node}
        todo=$(all=$({weaviate.curl} -sf $api/schema | grep -o '"class":"[^"]*"' | cut -d '"' -f 4); [ -n "$all" ] || echo "# no collection is known"
          for c in $(echo $all); do
            shards=$({weaviate.curl} -sf "$api/replication/sharding-state?collection=$c" | tr '{' '\n' | grep '"replicas"') || { echo "# the shards of $c are not known"; continue; }
            echo "$shards" | grep -v "\"replicas\":[^]]*\"$keep\"" | while read -r l; do
              printf '%s %s --header content-type:application/json -d \047{"collection":"%s","shard":"%s","sourceNode":"%s","targetNode":"%s","type":"COPY"}\047\n' send $api/replication/replicate $c \
                "$(echo "$l" | sed 's/.*"shard":"\([^"]*\).*/\1/')" "$(echo "$l" | sed 's/.*"replicas":."\([^"]*\).*/\1/')" $keep; done; done
          copies=$({weaviate.curl} -sf $api/replication/replicate/list) && ! echo "$copies" | grep -o '"state":"[A-Z]*"' | grep -qv 'READY' || echo "# copies are unfinished or not known")
        send() { {weaviate.curl} -s "$@"; }
        if [ -n "$todo" ]; then echo "$todo"; else
          echo "1. Save the data, and check that no file is empty:"; echo {compose} stop
          for s in {weaviate.left.service} {weaviate.lost-voters}; do echo {compose} run --rm --no-deps -T --entrypoint tar $s -C {weaviate.data-path} -cf - . "> saved-$s.tar"; done
          echo "2. Remove the other nodes from the compose file, but keep their volumes. On $keep remove CLUSTER_JOIN and set"
          echo "RAFT_JOIN=$keep RAFT_BOOTSTRAP_EXPECT=1 RAFT_ENABLE_ONE_NODE_RECOVERY=true RAFT_FORCE_ONE_NODE_RECOVERY=true"
          echo "3. Run:" {compose} up -d --remove-orphans
          echo "4. When it is ready, remove both recovery settings and run:" {compose} up -d; fi
      expect: >-
        a "send" command for each shard that the node lacks. Paste each once into the same shell,
        then repeat this step until it prints four numbered instructions
      otherwise: []
source: recordings quorum-lost, even-voters; weaviate/weaviate cluster/raft.go @v1.32.5
