title: RAFT_BOOTSTRAP_EXPECT is too low
explanation: >-
  Only the first RAFT_BOOTSTRAP_EXPECT names of RAFT_JOIN can vote. If it is 1, a single node elects
  the leader, and nothing works while that node is down.
class: cluster-membership
applies-to: weaviate
evidence:
  - weaviate/api/one-voter
  - {finding: compose/weaviate/raft-expect-low, expected: true}
  - {finding: weaviate/api/leader-lost, expected: true}
requires: [weaviate/api/leader-lost]
refuted-by:
  - finding: weaviate/api/one-leader
    because: there is a leader; only a second voter is missing
risk-when:
  - finding: compose/weaviate/raft-expect-low
    explanation: >-
      Only {compose/weaviate/raft-expect-low:expect} of the {compose/weaviate/raft-expect-low:listed} nodes in
      RAFT_JOIN can vote for a leader, which limits failover; RAFT_BOOTSTRAP_EXPECT sets that number (1 if unset).
      `logtriage compose check` shows where to change it.
  - finding: weaviate/api/one-voter
    explanation: >-
      Only {weaviate/api/one-voter:voters} can vote for a leader. While it is down, schema changes
      and writes fail.
remedy:
  title: Start the stopped voting node, and give the other nodes a vote too
  apply-fixes-of:
    - compose/weaviate/raft-expect-low
  steps:
    - do: Set RAFT_BOOTSTRAP_EXPECT to the number of voting nodes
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
source: recordings raft-join-without-expect
