title: A node is missing from RAFT_JOIN
explanation: >-
  The node receives the schema but cannot vote for a leader. It does not count towards the required
  majority, so the cluster tolerates fewer failures than its size suggests.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/raft-join-incomplete, counts: 2, expected: true}
  - weaviate/api/non-voter
  - {finding: weaviate/api/leader-lost, expected: true}
requires: [weaviate/api/leader-lost]
refuted-by:
  - finding: weaviate/api/one-leader
    because: there is a leader; the missing vote causes no problem now
risk-when:
  - finding: compose/weaviate/raft-join-incomplete
    explanation: >-
      Every RAFT_JOIN lacks {compose/weaviate/raft-join-incomplete:missing}, which cannot vote for a
      leader. The cluster tolerates fewer failures than its size suggests.
  - finding: weaviate/api/non-voter
    explanation: >-
      {weaviate/api/non-voter:node} cannot vote for a leader; to vote, a node must be listed in RAFT_JOIN, and
      RAFT_BOOTSTRAP_EXPECT must be at least its position in that list.
remedy:
  title: List every node in RAFT_JOIN on every node
  apply-fixes-of:
    - compose/weaviate/raft-join-incomplete
  steps:
    - do: Add the missing nodes to RAFT_JOIN
      set: {}
      otherwise: []
    - do: Start all nodes
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Bring all replicas up to date
      when: [weaviate/api/one-leader]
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
source: recordings raft-join-misses-node3
