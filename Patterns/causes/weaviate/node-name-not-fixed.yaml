title: The node's name changed with its container
explanation:
  - text: >-
      Without CLUSTER_HOSTNAME, the node is named after its container id, which changes when the
      container is recreated. Its data is still on the volume, but belongs to the old name, so the
      node cannot vote and finds no leader.
  - when: [weaviate/api/configuration-of-other-names]
    text: >-
      Old name: {weaviate/api/configuration-of-other-names:old}; current name:
      {weaviate/api/configuration-of-other-names:node}.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/hostname-unset, expected: true}
  - {finding: weaviate/api/configuration-of-other-names, expected: true}
  - {finding: weaviate/logs/state-of-other-name, expected: true}
  - {finding: container/recreated, counts: 0}
  - {finding: weaviate/api/not-ready, counts: 0}
  - weaviate/raft/not-in-configuration
requires:
  - weaviate/api/configuration-of-other-names
  - weaviate/logs/state-of-other-name
refuted-by:
  - finding: compose/weaviate/hostname-set-everywhere
    because: CLUSTER_HOSTNAME is set on every node
risk-when:
  - finding: compose/weaviate/hostname-unset
    explanation: >-
      CLUSTER_HOSTNAME is not set, so the node is named after its container. If the container is
      recreated, the name changes and the node can no longer use its data.
leads-to: [weaviate/raft-expect-unmet, weaviate/raft-bootstrap-timeout]
leads-to: [weaviate/raft-expect-unmet, weaviate/raft-bootstrap-timeout]
explains: [weaviate/raft/*, weaviate/api/leader-lost, weaviate/api/no-leader, weaviate/api/request-without-leader, weaviate/api/schema-without-leader]
confused-with:
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: the missing voter is this node under its old name.
next-check:
  command: |-
    {compose} logs {weaviate/api/configuration-of-other-names} | grep 'initial configuration'
  why: this command shows the member names stored on disk
remedy:
  title: Set CLUSTER_HOSTNAME to the name that the data belongs to
  danger:
    - text: >-
        Use the OLD names, each with its own volume. Do not use RAFT_FORCE_ONE_NODE_RECOVERY or
        RAFT_ENABLE_ONE_NODE_RECOVERY with a new name. It seems to work, but after the next restart
        no object can be read.
  apply-fixes-of:
    - weaviate/api/configuration-of-other-names
    - weaviate/logs/state-of-other-name
  steps:
    - do: Set CLUSTER_HOSTNAME back to the old name
      set: {}
      otherwise:
        - do: Find out which name each volume belongs to, and write the names into {compose-file}
          why: with the names on the wrong volumes, all nodes look healthy, but objects are missing
          command: '{cluster:restore-names} --yes {weaviate.old-names}'
        - do: >-
            In the compose file, restore the old names in each CLUSTER_HOSTNAME, and in RAFT_JOIN if
            it is set. Each node lists them under latestConfiguration in /v1/cluster/statistics
    - do: Recreate the containers, with the same volumes
      command: '{cluster:up}'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings no-hostname-recreated
