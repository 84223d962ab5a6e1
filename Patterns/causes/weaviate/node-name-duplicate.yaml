title: Two nodes have the same CLUSTER_HOSTNAME
explanation:
  - text: >-
      Gossip keeps only one node of each name. Every node logs a conflicting address, and RAFT never
      sees enough voters.
  - when: [compose/weaviate/hostname-duplicate]
    text: The services are {compose/weaviate/hostname-duplicate}.
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: compose/weaviate/hostname-duplicate
    strength: always
    decisive: true
  - finding: weaviate/gossip/name-conflict
    strength: always
    leak: uncommon
  - finding: weaviate/logs/name-twice
    strength: always
    decisive: true
  - finding: weaviate/api/fewer-names-than-nodes
    strength: usually
    leak: specific
  - finding: weaviate/api/not-ready
    strength: usually
    leak: common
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
    - do: Read from the data which names each service can have
      why: with a name on the wrong volume, all nodes look healthy, but objects are missing
      unless: [compose/weaviate/data-path-not-on-volume]
      command: |-
        {define:names}
        for s in {weaviate.services}; do
          echo $s can be: $({compose} run --rm --no-deps -T --entrypoint sh $s -c "$look" sh {weaviate.data-path} $(echo {env.RAFT_JOIN} | tr , '\n' | cut -d : -f 1) </dev/null); done
      expect: >-
        the service that the next step renames lists its new name, or has no data. If it lists only
        its present name, rename the other service instead
      otherwise: []
    - do: Use the name from RAFT_JOIN that no node has yet
      set: {}
    - do: Start the nodes with the new settings; their volumes are kept
      command: |-
        {compose} up -d
      check: |-
        logtriage cluster $(printf ' --node %s' {weaviate.addresses})
      expect: '"one cluster of {weaviate.count} nodes", within a minute'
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
source: recordings duplicate-hostname
