title: RAFT has too few nodes to form a cluster
explanation:
  - text: >-
      Fewer voting nodes are reachable than RAFT_BOOTSTRAP_EXPECT requires, so there is no leader
      and the readiness check returns 503. After RAFT_BOOTSTRAP_TIMEOUT, the nodes exit and restart.
  - when: [weaviate/api/bootstrap-waiting]
    text: >-
      Voting nodes found so far: {weaviate/api/bootstrap-waiting:candidates}.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/bootstrap-waiting, expected: true}
  - {finding: weaviate/api/no-leader, counts: 0, expected: true}
  - {finding: weaviate/api/request-without-leader, counts: 0}
  - {finding: weaviate/api/not-ready, counts: 0, expected: true}
  - {finding: weaviate/logs/never-bootstrapped, counts: 2, expected: true}
  - weaviate/raft/bootstrap-too-few-candidates
  - {finding: weaviate/raft/bootstrap-timeout, counts: 2}
  - {finding: compose/weaviate/raft-expect-above-nodes, counts: 2}
  - weaviate/api/node-missing
requires:
  - weaviate/api/bootstrap-waiting
  - weaviate/logs/never-bootstrapped
  - weaviate/raft/bootstrap-timeout
refuted-by:
  - finding: weaviate/api/leader-lost
    because: the cluster had formed before; it lost its quorum
  - finding: weaviate/api/one-leader
    because: a leader exists
  - finding: weaviate/logs/peers-run-unreachable
    because: all nodes run, and cannot reach each other
over-when: [weaviate/api/whole]
explains:
  - weaviate/raft/*
  - weaviate/gossip/*
  - weaviate/api/schema-without-leader
  - weaviate/api/unreachable
confused-with:
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: the cluster has never formed, so no quorum could be lost; nothing is on disk yet.
    when: [weaviate/api/bootstrap-waiting]
next-check:
  command: |-
    {compose} ps -a
  why: look for a node that was never started or keeps exiting
remedy:
  title: Start the nodes that are not running, or lower RAFT_BOOTSTRAP_EXPECT
  danger:
    - text: >-
        Do not set RAFT_BOOTSTRAP_EXPECT to 1 as a workaround: each node would form its own cluster,
        and joining them later loses collections.
  apply-fixes-of:
    - compose/weaviate/raft-expect-above-nodes
  steps:
    - do: Set RAFT_BOOTSTRAP_EXPECT to the number of nodes
      set: {}
      otherwise: []
    - do: Start all nodes
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings expect-3-only-2-nodes; weaviate/weaviate cluster/bootstrap @v1.32.5
