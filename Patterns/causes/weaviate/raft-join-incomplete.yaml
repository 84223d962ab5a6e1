title: A node is missing from RAFT_JOIN
explanation: >-
  The node receives the schema but cannot vote. It does not count towards the quorum, so the cluster
  tolerates fewer failures than its size suggests.
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: compose/weaviate/raft-join-incomplete
    strength: always
    leak: specific
  - finding: weaviate/api/non-voter
    strength: usually
  - finding: weaviate/api/leader-lost
    strength: always
    leak: uncommon
requires: [weaviate/api/leader-lost]
refuted-by:
  - finding: weaviate/api/one-leader
    because: there is a leader; the missing vote causes no problem now
risk-when:
  - finding: compose/weaviate/raft-join-incomplete
    explanation: >-
      Every RAFT_JOIN lacks {compose/weaviate/raft-join-incomplete:missing}, which cannot vote. The
      cluster tolerates fewer failures than its size suggests.
  - finding: weaviate/api/non-voter
    explanation: >-
      {weaviate/api/non-voter:node} cannot vote (missing from RAFT_JOIN, or beyond the first
      RAFT_BOOTSTRAP_EXPECT names).
remedy:
  title: List every node in RAFT_JOIN on every node
  apply-fixes-of:
    - compose/weaviate/raft-join-incomplete
  steps:
    - do: Add the missing nodes to RAFT_JOIN
      set: {}
      otherwise: []
    - do: Start all nodes
      command: |-
        {compose} up -d
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: '"one cluster of {weaviate.count} nodes", within a minute'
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
source: recordings raft-join-misses-node3
