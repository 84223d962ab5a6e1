title: A node is down or unreachable
explanation:
  - text: >-
      The others have a quorum and serve requests, but without this node's replicas. Collections
      with replication factor 1 cannot be read if they have shards on it.
  - when: [weaviate/api/node-missing]
    text: "Missing: {weaviate/api/node-missing:node}."
  - versions: ">=1.31.0"
    text: >-
      Since 1.31, even consistency level ALL means "all live nodes": writes return 200 while this
      node's replicas fall behind.
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/api/node-missing
    strength: always
    leak: uncommon
  - finding: weaviate/api/unreachable
    strength: usually
  - finding: weaviate/api/one-leader
    strength: usually
    leak: common
  - finding: container/killed-137-not-oom
    strength: sometimes
  - finding: container/exited-nonzero
    strength: sometimes
  - finding: container/stopped
    strength: sometimes
  - finding: container/exited-zero
    strength: sometimes
  - finding: weaviate/gossip/marked-failed
    strength: usually
    leak: common
  - finding: weaviate/raft/heartbeat-failed
    strength: usually
    leak: common
  - finding: weaviate/api/shard-owner-unknown
    strength: sometimes
requires:
  - weaviate/api/node-missing
  - weaviate/api/unreachable
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes are back
  - finding: weaviate/api/leader-lost
    because: more than one voter is missing; the quorum is lost
over-when: [weaviate/api/whole]
leads-to: [weaviate/replicas-diverged]
explains: [weaviate/gossip/*, weaviate/raft/*, weaviate/api/count-failed, weaviate/api/node-unhealthy]
confused-with:
  - cause: docker/oom-killed
    title: the memory limit
    because: exit code 137 without OOMKilled means a manual kill or a stop that timed out.
    when: [container/killed-137-not-oom]
    unless: [container/oom-killed]
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: the remaining voters still have a leader.
    when: [weaviate/api/one-leader]
next-check:
  command: |-
    {compose} ps -a
  why: shows whether the container is stopped, keeps restarting, or is running but unreachable
remedy:
  title: Start the node again with its volume
  danger:
    - text: >-
        Do not empty its volume: shards of collections with replication factor 1 exist nowhere else.
        Do not stop another node meanwhile.
  steps:
    - do: Start it
      command: |-
        {compose} up -d
    - do: Wait until it is ready
      command: |-
        {define:ready}
        ready {port} ready 40 || { {compose} restart {fetcher} && ready {port}; }
      why: >-
        this node does not contact the others. If it stays alone, the command restarts another node,
        which then connects to it
      otherwise:
        - do: Wait until it is ready
          command: |-
            {define:ready}
            ready {port}
          for-each: weaviate.missing
      for-each: weaviate.missing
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
source: recordings one-node-down-cl-all, five-two-down
