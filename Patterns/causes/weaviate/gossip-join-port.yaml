title: CLUSTER_JOIN has the wrong port
explanation:
  - text: >-
      The host resolves, but that is not its node discovery port (CLUSTER_GOSSIP_BIND_PORT), so the
      node cannot join.
  - versions: "<1.36.23, >=1.37.0 <1.37.14, >=1.38.0 <1.38.5"
    text: On this version, the process exits and restarts in a loop.
  - versions: ">=1.36.23 <1.37.0, >=1.37.14 <1.38.0, >=1.38.5"
    text: >-
      On this version, the process retries until it times out, with its REST port closed and only a
      few log lines.
class: connection-refused
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/join-port-wrong, decisive: true, expected: true}
  - {finding: weaviate/gossip/join-failed, versions: '<1.36.23, >=1.37.0 <1.37.14, >=1.38.0 <1.38.5'}
  - {finding: weaviate/logs/join-failed-repeatedly, counts: 2, versions: '<1.36.23, >=1.37.0 <1.37.14, >=1.38.0 <1.38.5'}
  - {finding: weaviate/logs/stalled-in-join, counts: 2, expected: true, versions: '>=1.36.23 <1.37.0, >=1.37.14 <1.38.0, >=1.38.5'}
  - {finding: weaviate/gossip/join-not-gossip, counts: 2}
  - container/restart-loop
  - {finding: weaviate/api/unreachable, counts: 0}
requires:
  - [compose/weaviate/join-port-wrong, weaviate/logs/join-failed-repeatedly, weaviate/logs/stalled-in-join, weaviate/gossip/join-not-gossip]
  - [weaviate/logs/join-failed-repeatedly, weaviate/logs/stalled-in-join, weaviate/gossip/join-not-gossip, weaviate/api/unreachable, weaviate/api/not-ready]
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes see each other
  - finding: compose/weaviate/join-ports-right
    because: CLUSTER_JOIN has the gossip port of the node that it names
over-when: [weaviate/api/whole]
risk-when:
  - finding: compose/weaviate/join-port-wrong
    explanation: >-
      The port in CLUSTER_JOIN is not the other node's CLUSTER_GOSSIP_BIND_PORT; a restarted node
      could not rejoin.
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*, weaviate/api/node-missing, weaviate/api/alone-in-gossip]
next-check:
  command: |-
    {compose} config | grep -nE 'CLUSTER_JOIN|CLUSTER_GOSSIP_BIND_PORT'
  why: the port in CLUSTER_JOIN must be the CLUSTER_GOSSIP_BIND_PORT of the node that it names
remedy:
  title: Use the other node's CLUSTER_GOSSIP_BIND_PORT in CLUSTER_JOIN
  apply-fixes-of:
    - compose/weaviate/join-port-wrong
  steps:
    - do: Correct CLUSTER_JOIN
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
source: recordings cluster-join-wrong-port; weaviate/weaviate usecases/cluster/state.go @v1.32.5, @v1.39.0
