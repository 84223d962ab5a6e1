title: CLUSTER_DATA_BIND_PORT is the same as another port of the node
explanation: >-
  The node uses this port for something else too, so its data API cannot bind it, which Weaviate
  does not log. RAFT works and the readiness check returns 200. But nodes get no objects or status
  from each other, because their requests reach the other listener.
class: port-taken
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/data-port-clash, decisive: true, expected: true}
  - weaviate/gossip/invalid-message
  - {finding: weaviate/api/node-unavailable, versions: '>=1.38.9'}
  - {finding: weaviate/api/nodes-failed, versions: '<1.38.9'}
  - weaviate/api/statistics-failed
requires:
  - [compose/weaviate/data-port-clash, weaviate/gossip/http-on-gossip-port]
  - [weaviate/api/node-unavailable, weaviate/api/nodes-failed, weaviate/api/statistics-failed, weaviate/gossip/http-on-gossip-port]
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes reach each other's data ports
risk-when: []
explains: [weaviate/gossip/*, weaviate/api/*]
next-check:
  command: |-
    {compose} config | grep -nE '_PORT|--port'
  why: gossip, data, RAFT, RPC, REST and gRPC ports of one container must all differ
remedy:
  title: Use a separate port for the data API
  apply-fixes-of:
    - compose/weaviate/data-port-clash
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
source: recordings data-port-clash; weaviate/weaviate adapters/handlers/rest/clusterapi/serve.go @v1.32.5
