title: A node's peers still use its old IP address
explanation: >-
  A restarted or recreated container got the address that another one had before. Peers reject a
  node's new address while they remember its old one, so the node cannot join.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/gossip/name-conflict, expected: true}
  - weaviate/gossip/unexpected-node
  - weaviate/api/gossip-differs
  - weaviate/api/node-missing
  - container/address-changed
requires: [weaviate/gossip/name-conflict, weaviate/gossip/unexpected-node]
refuted-by:
  - finding: compose/weaviate/hostname-duplicate
    because: two services have the same CLUSTER_HOSTNAME
  - finding: weaviate/logs/name-twice
    because: two containers use the same node name
  - finding: weaviate/api/whole
    because: all nodes see each other again
over-when: [weaviate/api/whole]
explains: [weaviate/gossip/*, weaviate/raft/*]
remedy:
  title: Wait a minute until the peers accept the new address
  danger:
    - text: Do not remove volumes for this; only addresses are stale.
  steps:
    - do: Wait until all nodes are ready
      why: peers reject the new address of a known node for up to a minute, then accept it automatically
      command: '{cluster:wait}'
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
source: recordings seed-no-raft-info@1.24.26
