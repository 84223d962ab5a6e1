title: A replication factor exceeds the node count
explanation: >-
  A collection, or REPLICATION_MINIMUM_FACTOR, asks for more replicas than there are nodes. Such a
  collection cannot be created.
prior: normal
class: setting-invalid
applies-to: weaviate
evidence:
  - finding: weaviate/replication/factor-above-nodes
    strength: always
    leak: uncommon
  - finding: compose/weaviate/minimum-factor-above-nodes
    strength: usually
    leak: specific
requires:
  - weaviate/replication/factor-above-nodes
  - compose/weaviate/minimum-factor-above-nodes
refuted-by:
  - finding: weaviate/api/node-missing
    because: a node is missing; with it there would be enough
  - finding: weaviate/api/alone-in-gossip
    because: a node is alone; the cluster is not formed
risk-when:
  - finding: compose/weaviate/minimum-factor-above-nodes
    explanation: REPLICATION_MINIMUM_FACTOR is above the number of nodes; no collection can be created.
remedy:
  title: Ask for at most as many replicas as there are nodes
  apply-fixes-of:
    - compose/weaviate/minimum-factor-above-nodes
  steps:
    - do: Lower REPLICATION_MINIMUM_FACTOR
      set: {}
      when: [compose/weaviate/minimum-factor-above-nodes]
    - do: Start the nodes with the new settings; their volumes are kept
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
      when: [compose/weaviate/minimum-factor-above-nodes]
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
      when: [compose/weaviate/minimum-factor-above-nodes]
    - do: Count the nodes. Create the collection with a replicationConfig.factor no higher than that
      command: |-
        {weaviate.curl} -s localhost:{weaviate.any.port}/v1/nodes | grep -o '"status":"HEALTHY"' | wc -l
      expect: >-
        the number of nodes. If it is below the number of services, repair the cluster first
source: weaviate/weaviate usecases/sharding/state.go @v1.32.5
