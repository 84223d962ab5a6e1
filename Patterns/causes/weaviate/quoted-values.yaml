title: Environment values contain literal quotes
explanation: >-
  In the list form of environment, everything after the equals sign is the value, including quotes.
  This affects {compose/weaviate/for-error/quotes:object}.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/startup/config-invalid, decisive: true, expected: true}
  - {finding: compose/weaviate/for-error/quotes, counts: 2, expected: true}
  - container/restart-loop
  - {finding: weaviate/api/unreachable, counts: 0}
requires: [compose/weaviate/for-error/quotes]
over-when: [weaviate/api/whole]
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/startup/*, weaviate/module/*, weaviate/gossip/*, weaviate/raft/*]
remedy:
  title: Remove the quotes
  danger: >-
    If a node has worked with quotes in CLUSTER_HOSTNAME, leave those: its data is stored under that
    name.
  apply-fixes-of: [compose/weaviate/for-error/quotes]
  steps:
    - do: Remove the quotes from the values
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
source: https://github.com/weaviate/weaviate/issues/5352
