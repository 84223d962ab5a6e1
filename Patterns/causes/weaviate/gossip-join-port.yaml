title: CLUSTER_JOIN has the wrong port
explanation:
  - text: >-
      The host resolves, but it does not listen for gossip on that port, so the node cannot join.
  - versions: "<1.36.23, >=1.37.0 <1.37.14, >=1.38.0 <1.38.5"
    text: On this version, the process exits and restarts in a loop.
  - versions: ">=1.36.23 <1.37.0, >=1.37.14 <1.38.0, >=1.38.5"
    text: >-
      On this version, the process retries until it times out, with its REST port closed and only a
      few log lines.
prior: normal
class: connection-refused
applies-to: weaviate
evidence:
  - finding: compose/weaviate/join-port-wrong
    strength: always
    decisive: true
  - finding: weaviate/gossip/join-failed
    strength: usually
    leak: uncommon
    versions: "<1.36.23, >=1.37.0 <1.37.14, >=1.38.0 <1.38.5"
  - finding: weaviate/logs/join-failed-repeatedly
    strength: usually
    leak: specific
    versions: "<1.36.23, >=1.37.0 <1.37.14, >=1.38.0 <1.38.5"
  - finding: weaviate/logs/stalled-in-join
    strength: always
    leak: specific
    versions: ">=1.36.23 <1.37.0, >=1.37.14 <1.38.0, >=1.38.5"
  - finding: weaviate/gossip/join-not-gossip
    strength: sometimes
    leak: specific
  - finding: container/restart-loop
    strength: sometimes
  - finding: weaviate/api/unreachable
    strength: usually
    leak: common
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
    explanation: The port in CLUSTER_JOIN is not a gossip port; a restarted node could not rejoin.
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*, weaviate/api/node-missing, weaviate/api/alone-in-gossip]
next-check:
  command: |-
    {compose} config | grep -nE 'CLUSTER_JOIN|CLUSTER_GOSSIP_BIND_PORT'
  why: the port in CLUSTER_JOIN must be the gossip port of the node that it names
remedy:
  title: Use the other node's CLUSTER_GOSSIP_BIND_PORT in CLUSTER_JOIN
  apply-fixes-of:
    - compose/weaviate/join-port-wrong
  steps:
    - do: Correct CLUSTER_JOIN
      set: {}
    - do: Start the nodes with the new settings; their volumes are kept
      command: |-
        {compose} up -d
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: only "yes" under "ready", and no error about gossip or RAFT, within a minute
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
source: recordings cluster-join-wrong-port; weaviate/weaviate usecases/cluster/state.go @v1.32.5, @v1.39.0
