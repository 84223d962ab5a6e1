title: CLUSTER_HOSTNAME changed on existing data
explanation:
  - text: >-
      The RAFT state and the shards are still on the volumes, but belong to the old node names. The
      new names are not among the stored cluster members, so no node can vote and there is no
      leader.
  - when: [weaviate/api/configuration-of-other-names]
    text: >-
      Names on disk: {weaviate/api/configuration-of-other-names:old}; current names:
      {weaviate/api/configuration-of-other-names:node}.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/api/configuration-of-other-names, expected: true}
  - {finding: weaviate/logs/state-of-other-name, expected: true}
  - {finding: compose/weaviate/hostname-set-everywhere, counts: 0, expected: true}
  - weaviate/raft/not-in-configuration
  - {finding: weaviate/api/not-ready, counts: 0}
requires:
  - weaviate/api/configuration-of-other-names
  - weaviate/logs/state-of-other-name
refuted-by:
  - finding: compose/weaviate/hostname-unset
    because: CLUSTER_HOSTNAME is not set; the name changed with the container
explains: [weaviate/raft/*, weaviate/api/leader-lost, weaviate/api/no-leader, weaviate/api/request-without-leader, weaviate/api/schema-without-leader]
confused-with:
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: all containers run; the voters on disk are their old names.
next-check:
  command: |-
    {compose} logs | grep 'initial configuration'
  why: this command shows the member names stored on disk
remedy:
  title: Give the nodes their old names back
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
source: recordings node-renamed-on-old-volume
