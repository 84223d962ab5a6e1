title: CLUSTER_HOSTNAME changed on existing data
explanation:
  - text: >-
      The RAFT state and the shards are still on the volumes, but belong to the old node names. The
      new names are not among the stored voters, so no node can vote and there is no leader.
  - when: [weaviate/api/configuration-of-other-names]
    text: >-
      Names on disk: {weaviate/api/configuration-of-other-names:old}; current names:
      {weaviate/api/configuration-of-other-names:node}.
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/api/configuration-of-other-names
    strength: always
    leak: uncommon
  - finding: weaviate/logs/state-of-other-name
    strength: always
    leak: uncommon
  - finding: compose/weaviate/hostname-set-everywhere
    strength: always
    leak: common
  - finding: weaviate/raft/not-in-configuration
    strength: usually
  - finding: weaviate/api/not-ready
    strength: usually
    leak: common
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
  why: shows the member names stored on disk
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
    - do: Read the names that the data belongs to
      command: |-
        for p in {weaviate.ports}; do {weaviate.curl} -s localhost:$p/v1/cluster/statistics | grep -o '"id":"[^"]*"' | sort -u; done
      expect: the old names
    - do: Set CLUSTER_HOSTNAME back to the old name
      set: {}
      otherwise:
        - do: Find out which name each volume belongs to, and write the names into {compose-file}
          why: >-
            the data contains the name of its node. With the names on the wrong volumes, all nodes
            look healthy, but objects are missing
          command: |-
            {define:names}
            for s in {weaviate.services}; do {compose} run --rm --no-deps -T --entrypoint sh $s -c "$look" sh {weaviate.data-path} {weaviate.old-names} </dev/null | sed "s/^/$s /"; done | choose > old-names.txt
            if [ ! -s old-names.txt ]; then echo "the data tells no name"; elif [ -e {compose-file}.before ]; then echo "this was done before:" {compose-file}.before; else
            cp {compose-file} {compose-file}.before; awk '
              BEGIN { k = split("{weaviate.named}", a, " "); for (i = 1; i <= k; i++) { split(a[i], b, ":"); now[b[1]] = b[2] } }
              FNR == NR { old[now[$1]] = $2; next }
              /CLUSTER_HOSTNAME|RAFT_JOIN/ && !/CLUSTER_JOIN/ { out = ""
                while (match($0, /[A-Za-z0-9_.-]+/)) { w = substr($0, RSTART, RLENGTH)
                  out = out substr($0, 1, RSTART - 1) (w in old ? old[w] : w); $0 = substr($0, RSTART + RLENGTH) }
                $0 = out $0 }
              { print }' old-names.txt {compose-file}.before > {compose-file}; fi
            cat old-names.txt
          check: |-
            {compose} config | grep CLUSTER_HOSTNAME
          expect: >-
            the old names. If not, they are set in another file, such as .env: old-names.txt
            says which name each service gets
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
source: recordings node-renamed-on-old-volume
