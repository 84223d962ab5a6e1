title: The data port is not CLUSTER_GOSSIP_BIND_PORT + 1
explanation: >-
  Before 1.32.0, peers assume that CLUSTER_DATA_BIND_PORT is one above the gossip port
  (CLUSTER_GOSSIP_BIND_PORT), on which nodes discover each other. Weaviate rejects any other value
  and exits at startup.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/startup/data-port-not-next, decisive: true, expected: true}
  - {finding: compose/weaviate/data-port-not-next, counts: 2, expected: true, versions: '<1.32.0'}
  - container/restart-loop
  - {finding: weaviate/api/unreachable, counts: 0}
requires:
  - [weaviate/startup/data-port-not-next, compose/weaviate/data-port-not-next]
  - [weaviate/startup/data-port-not-next, container/restart-loop, weaviate/api/unreachable]
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes reach each other's data ports
over-when: [weaviate/api/whole]
leads-to: [weaviate/config-value-invalid, weaviate/raft-expect-unmet]
explains: [weaviate/startup/restarting, weaviate/startup/config-invalid]
next-check:
  command: |-
    {compose} config | grep -nE 'CLUSTER_(GOSSIP|DATA)_BIND_PORT'
  why: on this version, the data port must be the gossip port plus one
remedy:
  title: Set CLUSTER_DATA_BIND_PORT to CLUSTER_GOSSIP_BIND_PORT + 1
  apply-fixes-of:
    - compose/weaviate/data-port-not-next
  steps:
    - do: Correct CLUSTER_DATA_BIND_PORT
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
source: recordings data-port-not-gossip-plus-one; weaviate/weaviate usecases/config/environment.go @v1.31.0
