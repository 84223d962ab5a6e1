title: CLUSTER_DATA_BIND_PORT is used twice
explanation: >-
  The node uses this port for something else too, so its data API cannot bind it, which Weaviate
  does not log. RAFT works and the readiness check returns 200. But nodes get no objects or status
  from each other, because their requests reach the other listener.
prior: normal
class: port-taken
applies-to: weaviate
evidence:
  - finding: compose/weaviate/data-port-clash
    strength: always
    decisive: true
  - finding: weaviate/gossip/invalid-message
    strength: usually
    leak: uncommon
  - finding: weaviate/api/node-unavailable
    strength: usually
    versions: ">=1.38.9"
  - finding: weaviate/api/nodes-failed
    strength: usually
    versions: "<1.38.9"
  - finding: weaviate/api/statistics-failed
    strength: sometimes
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
      command: |-
        {compose} up -d
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: only "yes" under "ready", and no error about a data port, within a minute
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
source: recordings data-port-clash; weaviate/weaviate adapters/handlers/rest/clusterapi/serve.go @v1.32.5
