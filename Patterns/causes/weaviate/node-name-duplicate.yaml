title: Two nodes have the same CLUSTER_HOSTNAME
explanation:
  - text: >-
      The cluster's member list keeps only one node of each name. Every node logs a conflicting
      address, and too few nodes join to elect a leader.
  - when: [compose/weaviate/hostname-duplicate]
    text: The services are {compose/weaviate/hostname-duplicate}.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/hostname-duplicate, decisive: true, expected: true}
  - {finding: weaviate/gossip/name-conflict, expected: true}
  - {finding: weaviate/logs/name-twice, decisive: true, expected: true}
  - {finding: weaviate/api/fewer-names-than-nodes, counts: 2}
  - {finding: weaviate/api/not-ready, counts: 0}
requires:
  - compose/weaviate/hostname-duplicate
  - weaviate/logs/name-twice
  - weaviate/api/fewer-names-than-nodes
over-when: [weaviate/api/whole]
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*, weaviate/api/bootstrap-waiting, weaviate/api/gossip-differs]
next-check:
  command: |-
    {compose} config | grep -n CLUSTER_HOSTNAME
  why: every node needs its own name
remedy:
  title: Give the second node its own name
  danger:
    - text: >-
        Rename only the node that never joined the cluster. A renamed node can no longer use its
        existing data.
  apply-fixes-of:
    - compose/weaviate/hostname-duplicate
  steps:
    - do: Use the name from RAFT_JOIN that no node has yet
      set: {}
    - do: Check that the data of each node matches its name
      unless: [compose/weaviate/data-path-not-on-volume]
      why: with a name on the wrong volume, all nodes look healthy, but objects are missing
      command: '{cluster:verify} --names'
      otherwise: []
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
source: recordings duplicate-hostname
