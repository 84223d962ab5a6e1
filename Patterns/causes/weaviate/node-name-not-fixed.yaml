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
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: compose/weaviate/hostname-unset
    strength: always
    leak: uncommon
  - finding: weaviate/api/configuration-of-other-names
    strength: always
    leak: uncommon
  - finding: weaviate/logs/state-of-other-name
    strength: always
    leak: uncommon
  - finding: container/recreated
    strength: usually
    leak: common
  - finding: weaviate/api/not-ready
    strength: usually
    leak: common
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
explains: [weaviate/raft/*, weaviate/api/leader-lost, weaviate/api/no-leader, weaviate/api/request-without-leader, weaviate/api/schema-without-leader]
confused-with:
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: the missing voter is this node under its old name.
next-check:
  command: |-
    {compose} logs {weaviate/api/configuration-of-other-names} | grep 'initial configuration'
  why: shows the member names stored on disk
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
    - do: Read the names that the data belongs to
      command: |-
        for p in {weaviate.ports}; do {weaviate.curl} -s localhost:$p/v1/cluster/statistics | grep -o '"id":"[^"]*"' | sort -u; done
      expect: the old names
    - do: Set CLUSTER_HOSTNAME back to the old name
      set: {}
      otherwise:
        - do: Find out which name each volume belongs to, and set the names
          why: >-
            the data contains the name of its node. With the names on the wrong volumes, all nodes
            look healthy, but objects are missing
          command: |-
            {define:names}
            for s in {weaviate.services}; do {compose} run --rm --no-deps -T --entrypoint sh $s -c "$look" sh {weaviate.data-path} {weaviate.old-names} </dev/null | sed "s/^/$s /"; done | choose > old-names.txt
            f=compose.override.yaml; ! ls *compose.override.y* >/dev/null 2>&1 || f=old-names.yaml
            [ -s old-names.txt ] && { echo services:; while read -r s n; do printf '  %s:\n    environment:\n      CLUSTER_HOSTNAME: "%s"\n' "$s" "$n"; done < old-names.txt; } > $f && cat $f
          check: |-
            {compose} config | grep CLUSTER_HOSTNAME
          expect: >-
            one old name for each service. If not, write the lines that were shown into the
            compose file
        - do: >-
            In the compose file, restore the old names in each CLUSTER_HOSTNAME, and in RAFT_JOIN if
            it is set. This shows the lines
          command: |-
            {compose} config --no-interpolate | grep -nE 'CLUSTER_HOSTNAME|RAFT_JOIN'
    - do: Recreate the containers, with the same volumes
      command: |-
        {compose} up -d
      check: |-
        for p in {weaviate.ports}; do curl -s -o /dev/null -w '%{http_code}\n' localhost:$p/v1/.well-known/ready; done
      expect: 200 for each node, within a minute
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
source: recordings no-hostname-recreated
