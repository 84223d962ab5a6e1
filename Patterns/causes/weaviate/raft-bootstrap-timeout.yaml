title: RAFT timed out at startup
explanation:
  - text: The node did not get into a RAFT cluster within RAFT_BOOTSTRAP_TIMEOUT, and exited.
  - unless: &too-short [compose/weaviate/for-error/bootstrap-timeout, weaviate/starts-timed-out]
    text: The missing nodes are the cause; the exit is only the result.
  - when: *too-short
    text: That time also has to cover the loading of its data.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/raft/bootstrap-timeout, decisive: true, expected: true}
  - weaviate/raft/rejoin-timeout
  - compose/weaviate/for-error/bootstrap-timeout
  - weaviate/starts-timed-out
requires: [weaviate/raft/bootstrap-timeout, weaviate/starts-timed-out, compose/weaviate/for-error/bootstrap-timeout]
explains: [weaviate/logs/leader-lost-for-good, weaviate/api/leader-lost]
over-when: [weaviate/api/whole]
remedy:
  title: Start all nodes, with enough time to join
  apply-fixes-of: [compose/weaviate/for-error/bootstrap-timeout]
  steps:
    - do: Raise RAFT_BOOTSTRAP_TIMEOUT
      set: {}
      otherwise: []
    - do: Raise RAFT_BOOTSTRAP_TIMEOUT to 600 or more on every node
      when: [weaviate/starts-timed-out]
      unless: [compose/weaviate/for-error/bootstrap-timeout]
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
source: weaviate/weaviate cluster/service.go @v1.32.5
