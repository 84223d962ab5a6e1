title: A replication factor exceeds the node count
explanation: >-
  A collection, or REPLICATION_MINIMUM_FACTOR, asks for more replicas than there are nodes. Such a
  collection cannot be created.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/replication/factor-above-nodes, expected: true, decisive: true}
  - {finding: compose/weaviate/minimum-factor-above-nodes, counts: 2}
requires:
  - weaviate/replication/factor-above-nodes
  - compose/weaviate/minimum-factor-above-nodes
refuted-by:
  - finding: weaviate/api/node-missing
    because: a node is missing; with it there would be enough
  - finding: weaviate/api/alone-in-gossip
    because: a node is alone; the cluster is not formed
explains: [weaviate/api/request-failed, weaviate/client/*]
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
      command: '{cluster:up}'
      when: [compose/weaviate/minimum-factor-above-nodes]
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      when: [compose/weaviate/minimum-factor-above-nodes]
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      when: [compose/weaviate/minimum-factor-above-nodes]
      otherwise: []
    - do: >-
        Create the collection with a replicationConfig.factor of at most {weaviate.count}, the
        number of nodes
      otherwise:
        - do: Create the collection with a replicationConfig.factor no higher than the number of nodes
source: weaviate/weaviate usecases/sharding/state.go @v1.32.5
