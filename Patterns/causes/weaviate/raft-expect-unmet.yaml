title: RAFT has too few nodes to form a cluster
explanation:
  - text: >-
      Fewer voters are reachable than RAFT_BOOTSTRAP_EXPECT requires, so there is no leader and the
      readiness check returns 503. After RAFT_BOOTSTRAP_TIMEOUT, the nodes exit and restart.
  - when: [weaviate/api/bootstrap-waiting]
    text: 'Voters found so far: {weaviate/api/bootstrap-waiting:candidates}.'
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/api/bootstrap-waiting
    strength: always
    leak: uncommon
  - finding: weaviate/api/no-leader
    strength: always
    leak: common
  - finding: weaviate/api/request-without-leader
    strength: sometimes
    leak: common
  - finding: weaviate/api/not-ready
    strength: always
    leak: common
  - finding: weaviate/logs/never-bootstrapped
    strength: always
    leak: specific
  - finding: weaviate/raft/bootstrap-too-few-candidates
    strength: sometimes
  - finding: weaviate/raft/bootstrap-timeout
    strength: sometimes
    leak: specific
  - finding: compose/weaviate/raft-expect-above-nodes
    strength: sometimes
    leak: specific
  - finding: weaviate/api/node-missing
    strength: usually
requires:
  - weaviate/api/bootstrap-waiting
  - weaviate/logs/never-bootstrapped
  - weaviate/raft/bootstrap-timeout
refuted-by:
  - finding: weaviate/api/leader-lost
    because: the cluster had formed before; it lost its quorum
  - finding: weaviate/api/one-leader
    because: a leader exists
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
  title: Start the missing nodes, or lower RAFT_BOOTSTRAP_EXPECT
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
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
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
source: recordings expect-3-only-2-nodes; weaviate/weaviate cluster/bootstrap @v1.32.5
