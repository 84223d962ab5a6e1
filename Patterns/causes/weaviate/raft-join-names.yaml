title: RAFT_JOIN has the wrong node names
explanation: >-
  RAFT_JOIN takes each node's CLUSTER_HOSTNAME, not its service name. None of its names matches a
  node, so the nodes cannot vote, and elect no leader. They still see each other.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/raft-join-names, decisive: true, expected: true}
  - {finding: weaviate/raft/join-names-unresolvable, counts: 2, versions: '>=1.25.15 <1.31.17, >=1.32.0 <1.32.11'}
  - {finding: weaviate/logs/no-voter-anywhere, counts: 2, versions: '>=1.32.11'}
  - weaviate/api/bootstrap-without-candidates
  - {finding: weaviate/api/not-ready, counts: 0, expected: true}
  - {finding: weaviate/api/no-leader, counts: 0, expected: true}
  - {finding: weaviate/api/request-without-leader, counts: 0}
requires:
  - [compose/weaviate/raft-join-names, weaviate/raft/join-names-unresolvable, weaviate/logs/no-voter-anywhere]
  - [weaviate/api/no-leader, weaviate/api/request-without-leader, weaviate/api/not-ready, weaviate/raft/join-names-unresolvable, weaviate/logs/no-voter-anywhere]
refuted-by:
  - finding: weaviate/api/one-leader
    because: the nodes have a leader
risk-when:
  - finding: compose/weaviate/raft-join-names
    explanation: RAFT_JOIN lists names that no node has; a first start would find no leader.
leads-to: [weaviate/raft-expect-unmet, weaviate/raft-quorum-lost]
explains: [weaviate/raft/*, weaviate/api/schema-without-leader]
next-check:
  command: |-
    {compose} config | grep -nE 'CLUSTER_HOSTNAME|RAFT_JOIN'
  why: every name in RAFT_JOIN must be the CLUSTER_HOSTNAME of a node
remedy:
  title: Put the nodes' CLUSTER_HOSTNAMEs into RAFT_JOIN
  danger:
    - text: >-
        Change RAFT_JOIN, not CLUSTER_HOSTNAME: a renamed node can no longer use its existing data.
  apply-fixes-of:
    - compose/weaviate/raft-join-names
  steps:
    - do: Correct RAFT_JOIN
      set: {}
    - do: Start the nodes with the new settings; their volumes are kept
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
source: recordings raft-join-name-mismatch; weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.32.5
