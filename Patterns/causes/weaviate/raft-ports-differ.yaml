title: The nodes use different RAFT ports
explanation: >-
  A node assumes that its peers use the same RAFT_PORT and RAFT_INTERNAL_RPC_PORT as it does, so its
  connections fail. No leader is elected, although the nodes see each other.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/raft-ports-differ, decisive: true, expected: true}
  - {finding: weaviate/logs/raft-ports-differ, decisive: true, expected: true}
  - {finding: weaviate/api/no-leader, counts: 0}
  - {finding: weaviate/api/request-without-leader, counts: 0}
  - {finding: weaviate/api/not-ready, counts: 0}
  - weaviate/raft/notify-failed
  - {finding: weaviate/raft/leader-not-found, counts: 0}
requires:
  - [compose/weaviate/raft-ports-differ, weaviate/logs/raft-ports-differ]
  - [weaviate/api/no-leader, weaviate/api/request-without-leader, weaviate/api/not-ready, weaviate/logs/raft-ports-differ]
refuted-by:
  - finding: weaviate/api/one-leader
    because: the nodes have a leader
risk-when:
  - finding: compose/weaviate/raft-ports-differ
    explanation: the RAFT ports differ between nodes, so a node cannot connect to the others when it needs to.
leads-to: [weaviate/raft-expect-unmet, weaviate/raft-quorum-lost]
explains: [weaviate/raft/*, weaviate/api/bootstrap-without-candidates, weaviate/api/schema-without-leader]
next-check:
  command: |-
    {compose} config | grep -nE 'RAFT_PORT|RAFT_INTERNAL_RPC_PORT'
  why: both must be the same on every node
remedy:
  title: Use the same RAFT_PORT and RAFT_INTERNAL_RPC_PORT on all nodes
  apply-fixes-of:
    - compose/weaviate/raft-ports-differ
  steps:
    - do: Make the ports equal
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
source: recordings raft-ports-differ; weaviate/weaviate cluster/raft.go @v1.32.5
