title: Too few nodes are up to elect a RAFT leader
explanation:
  - text: >-
      Too few voting nodes are up and reachable to elect a leader, so the readiness check returns
      503. Schema changes fail, and so do object writes at every consistency level, because they
      look up the collection on the leader. Reads at level ONE may still work.
  - when: [weaviate/api/leader-lost]
    text: >-
      Voting nodes: {weaviate/api/leader-lost:voters}; unreachable: {weaviate/api/leader-lost:away}.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/leader-lost, counts: 2, expected: true}
  - {finding: weaviate/api/no-leader, counts: 0, expected: true}
  - {finding: weaviate/api/request-without-leader, counts: 0}
  - {finding: weaviate/api/not-ready, counts: 0, expected: true}
  - weaviate/raft/quorum-lost-stepping-down
  - {finding: weaviate/raft/leader-not-found, counts: 0}
  - {finding: weaviate/raft/election-timeout, counts: 0}
  - {finding: weaviate/raft/heartbeat-failed, counts: 0}
  - {finding: weaviate/logs/leader-lost-for-good, counts: 2, expected: true}
  - weaviate/api/node-missing
  - {finding: container/stopped, counts: 0}
  - {finding: container/exited-nonzero, counts: 0}
requires:
  - weaviate/api/leader-lost
  - weaviate/logs/leader-lost-for-good
refuted-by:
  - finding: weaviate/starts-timed-out
    because: no node is missing; they exit at RAFT_BOOTSTRAP_TIMEOUT, and the quorum is lost by that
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
  why: look for nodes that are stopped or keep exiting
remedy:
  title: Bring the missing nodes back with their data
  danger:
    - text: >-
        Do not use RAFT_FORCE_ONE_NODE_RECOVERY, and do not empty the volume of a missing node: the
        objects of the other nodes would become unreachable.
    - text: If they have replicas, do not start them by hand; deleted objects can come back within seconds.
    - text: docker compose start does nothing for a container that was removed.
      when: [weaviate/api/voters-without-service]
  steps:
    - do: List all voting nodes in the settings of the remaining nodes
      when: [weaviate/api/voters-without-service]
      for-each: weaviate.nodes
      set:
        environment.RAFT_JOIN: '{weaviate.all-voters}'
        environment.RAFT_BOOTSTRAP_EXPECT: '{weaviate.all-count}'
      otherwise: []
    - do: >-
        Write the services of {weaviate.lost-voters} into {compose-file} again, as copies of
        {weaviate.left.service}
      when: [weaviate/api/voters-without-service]
      why: each gets its old volume, its old name and its own host port
      command: '{cluster:restore-voters} --into {compose-file} --port {weaviate.free-port} --yes {weaviate.lost-voters}'
      otherwise:
        - do: >-
            Add their services back to the compose file. Each needs its old volume, its old
            CLUSTER_HOSTNAME and its own host port, and must join {service}. List all of them in
            RAFT_JOIN on every node
    - do: Start all nodes, with their volumes as they are
      why: >-
        if deletes may have been missed, logtriage cluster up stops the clients, and keeps async
        replication off until the collections are protected
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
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
    - do: >-
        Optional, if you want to run only {weaviate.left.service}. Copy every shard to it; the
        command then says how to remove the others
      when: [weaviate/api/voters-without-service]
      versions: ">=1.32.0"
      optional: true
      why: >-
        one-node recovery is safe only after that. Stop the clients first. Most releases also
        need REPLICA_MOVEMENT_ENABLED set to true on all nodes
      command: '{cluster:shrink} --yes {weaviate.left.service}'
      otherwise: []
source: recordings quorum-lost, even-voters; weaviate/weaviate cluster/raft.go @v1.32.5
