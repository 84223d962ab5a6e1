title: The data port is not the gossip port + 1
explanation: >-
  Before 1.32.0, peers assume that CLUSTER_DATA_BIND_PORT is the gossip port plus one. Weaviate
  rejects any other value and exits at startup.
prior: normal
class: setting-invalid
applies-to: weaviate
evidence:
  - finding: weaviate/startup/data-port-not-next
    strength: always
    decisive: true
  - finding: compose/weaviate/data-port-not-next
    strength: always
    leak: specific
    versions: "<1.32.0"
  - finding: container/restart-loop
    strength: usually
  - finding: weaviate/api/unreachable
    strength: usually
    leak: common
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
  title: Set CLUSTER_DATA_BIND_PORT to the gossip port + 1
  apply-fixes-of:
    - compose/weaviate/data-port-not-next
  steps:
    - do: Correct CLUSTER_DATA_BIND_PORT
      set: {}
    - do: Start the nodes with the new settings; their volumes are kept
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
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
source: recordings data-port-not-gossip-plus-one; weaviate/weaviate usecases/config/environment.go @v1.31.0
