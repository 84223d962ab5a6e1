title: CLUSTER_JOIN points at the node itself
explanation: >-
  A node finds no peers if it joins only itself, or only nodes that do the same. Joining itself
  counts as a success, so no error is logged.
prior: normal
class: setting-invalid
applies-to: weaviate
evidence:
  - finding: compose/weaviate/join-self
    strength: always
    decisive: true
  - finding: weaviate/api/alone-in-gossip
    strength: always
    leak: uncommon
  - finding: weaviate/api/not-ready
    strength: usually
    leak: common
  - finding: weaviate/api/gossip-differs
    strength: usually
requires:
  - [compose/weaviate/join-self]
  - [weaviate/api/alone-in-gossip, weaviate/api/gossip-differs, weaviate/api/not-ready, weaviate/logs/never-bootstrapped]
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes see each other
risk-when:
  - finding: compose/weaviate/join-self
    explanation: CLUSTER_JOIN points at the node itself; when it restarts it may stay alone.
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*, weaviate/api/node-missing]
remedy:
  title: Point CLUSTER_JOIN at another node
  danger:
    - text: >-
        If the isolated nodes have formed their own clusters, joining them merges their histories
        and loses collections.
  apply-fixes-of:
    - compose/weaviate/join-self
  steps:
    - do: Check that no node leads its own cluster
      command: |-
        for p in {weaviate.ports}; do {weaviate.curl} -s localhost:$p/v1/cluster/statistics | grep -o '"leaderId":"[^"]*"' | sort -u; done
      expect: >-
        at most one name. If there are several, stop here: merging the clusters would lose
        collections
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
source: weaviate/weaviate usecases/cluster/state.go @v1.32.5
