title: A node is down or unreachable
explanation:
  - text: The other nodes still form a majority and serve requests, but without this node's replicas.
  - unless: [weaviate/api/all-replicated]
    text: Collections with replication factor 1 cannot be read if they have shards on it.
  - when: [weaviate/api/node-missing]
    text: "Missing: {weaviate/api/node-missing:node}."
  - versions: ">=1.31.0"
    text: >-
      Since 1.31, even consistency level ALL means "all live nodes": writes return 200 while this
      node's replicas fall behind.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/node-missing, expected: true}
  - weaviate/api/unreachable
  - {finding: weaviate/api/one-leader, counts: 0}
  - container/killed-137-not-oom
  - container/exited-nonzero
  - container/stopped
  - container/exited-zero
  - {finding: weaviate/gossip/marked-failed, counts: 0}
  - {finding: weaviate/raft/heartbeat-failed, counts: 0}
  - weaviate/api/shard-owner-unknown
  - weaviate/api/shards-unavailable
requires:
  - weaviate/api/node-missing
  - weaviate/api/unreachable
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes are back
  - finding: weaviate/api/leader-lost
    because: more than one voting node is missing, so there is no majority
over-when: [weaviate/api/whole]
leads-to: [weaviate/replicas-diverged, weaviate/shard-unreachable]
explains: [weaviate/gossip/*, weaviate/raft/*, weaviate/api/count-failed, weaviate/api/node-unhealthy, weaviate/api/replicas-unavailable]
confused-with:
  - cause: docker/oom-killed
    title: the memory limit
    because: exit code 137 without OOMKilled means a manual kill or a stop that timed out.
    when: [container/killed-137-not-oom]
    unless: [container/oom-killed]
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: the remaining nodes still have a leader.
    when: [weaviate/api/one-leader]
next-check:
  command: |-
    {compose} ps -a
  why: this command shows whether the container is stopped, keeps restarting, or is running but unreachable
remedy:
  title: Start each node that is down, with its existing volume
  danger:
    - text: Do not empty the volume of a node that is down, and do not stop another node meanwhile.
    - unless: [weaviate/api/all-replicated]
      text: If such a node holds shards of a collection with replication factor 1, they exist nowhere else.
    - text: If it has replicas, do not start it by hand; deleted objects can come back within seconds.
  steps:
    - do: >-
        If `docker stats` shows {weaviate/silent-with-memory-limit} at its memory limit, raise the
        limit in the compose file first
      optional: true
      when: [weaviate/silent-with-memory-limit]
    - do: Start the containers that are down
      why: logtriage cluster up first keeps the server from undoing the deletes that they have missed
      command: '{cluster:up}'
    - do: Wait until they are ready
      why: a node without CLUSTER_JOIN contacts nobody; if it stays alone, another node is restarted
      command: '{cluster:rejoin} --yes {weaviate.missing.services}'
      otherwise: []
    - do: Bring all replicas up to date
      why: >-
        before 1.38, a replica does not catch up by itself. This enables background sync (async
        replication) in each collection whose replicas differ, and leaves it on. If objects are
        missing, the clients are stopped during a check for missed deletes. If a vector index is
        incomplete afterwards, it is rebuilt, which stops the clients and restarts its node
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings one-node-down-cl-all, five-two-down
