title: The host in CLUSTER_JOIN does not resolve
explanation: >-
  When the first host in CLUSTER_JOIN does not resolve on the nodes' network, the node tries none of
  the entries. It stays alone and waits for voters that it cannot find.
prior: normal
class: name-not-resolved
applies-to: weaviate
evidence:
  - finding: weaviate/gossip/join-host-unresolvable
    strength: always
    leak: uncommon
  - finding: compose/weaviate/join-host-unknown
    strength: always
    leak: specific
  - finding: weaviate/api/alone-in-gossip
    strength: usually
  - finding: weaviate/api/not-ready
    strength: usually
    leak: common
  - finding: weaviate/gossip/rejoin-failed
    strength: usually
  - finding: weaviate/logs/never-bootstrapped
    strength: usually
    leak: common
requires:
  - weaviate/gossip/join-host-unresolvable
refuted-by:
  - finding: weaviate/api/whole
    because: all nodes see each other; the lookup failed only briefly
  - finding: compose/networks-disjoint
    because: the name exists, but on a network that this node is not on
  - finding: compose/weaviate/join-hosts-known
    because: the name is a service of this file
  - finding: weaviate/gossip/joined
    because: the join succeeded later
over-when: [weaviate/api/whole]
leads-to: [weaviate/raft-expect-unmet]
explains: [weaviate/raft/*, weaviate/gossip/*]
confused-with:
  - cause: docker/networks-disjoint
    title: separate networks
    because: all nodes are on a common network.
    unless: [compose/networks-disjoint]
    when: [compose/weaviate/join-host-unknown]
missing:
  - coverage: compose
    text: the compose file, which shows whether the name is that of a service
next-check:
  command: |-
    {compose} exec {weaviate/gossip/join-host-unresolvable} nslookup {weaviate/gossip/join-host-unresolvable:host}
  why: shows whether the name resolves on the node's network
remedy:
  title: Set CLUSTER_JOIN to the first node's service name
  apply-fixes-of:
    - compose/weaviate/join-host-unknown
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
source: recordings cluster-join-wrong-host; weaviate/weaviate usecases/cluster/state.go @v1.32.5
