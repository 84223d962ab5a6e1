title: CLUSTER_JOIN points at the node itself
explanation: >-
  A node finds no peers if it joins only itself, or only nodes that do the same. Joining itself
  counts as a success, so no error is logged.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/join-self, decisive: true, expected: true}
  - {finding: weaviate/api/alone-in-gossip, expected: true}
  - {finding: weaviate/api/not-ready, counts: 0}
  - weaviate/api/gossip-differs
requires:
  - [compose/weaviate/join-self]
  - [weaviate/api/alone-in-gossip, weaviate/api/gossip-differs, weaviate/api/not-ready, weaviate/logs/never-bootstrapped]
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes see each other
risk-when:
  - finding: compose/weaviate/join-self
    explanation: CLUSTER_JOIN points at the node itself; when it restarts it may stay alone.
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*, weaviate/api/node-missing]
remedy:
  title: Point CLUSTER_JOIN at another node
  danger:
    - text: >-
        If the isolated nodes have formed their own clusters, joining them merges their histories
        and loses collections.
  apply-fixes-of:
    - compose/weaviate/join-self
  steps:
    - do: Check that no node leads its own cluster
      why: joining separate clusters would lose collections
      command: '{cluster:verify} --no-split'
    - do: Correct CLUSTER_JOIN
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
source: weaviate/weaviate usecases/cluster/state.go @v1.32.5
