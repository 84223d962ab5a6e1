title: RAFT_BOOTSTRAP_EXPECT is too low
explanation: >-
  Only the first RAFT_BOOTSTRAP_EXPECT names of RAFT_JOIN can vote. If it is 1, a single node elects
  the leader, and nothing works while that node is down.
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/api/one-voter
    strength: usually
  - finding: compose/weaviate/raft-expect-low
    strength: always
    leak: uncommon
  - finding: weaviate/api/leader-lost
    strength: always
    leak: uncommon
requires: [weaviate/api/leader-lost]
refuted-by:
  - finding: weaviate/api/one-leader
    because: there is a leader; only a second voter is missing
risk-when:
  - finding: compose/weaviate/raft-expect-low
    explanation: >-
      RAFT_BOOTSTRAP_EXPECT is unset or below the number of voters: only the first names of
      RAFT_JOIN vote, so there is no failover.
  - finding: weaviate/api/one-voter
    explanation: >-
      Only {weaviate/api/one-voter:voters} can vote. While it is down, schema changes and writes
      fail.
remedy:
  title: Start the stopped voter, and make the other nodes voters too
  apply-fixes-of:
    - compose/weaviate/raft-expect-low
  steps:
    - do: Set RAFT_BOOTSTRAP_EXPECT to the number of voters
      set: {}
      otherwise: []
    - do: Start all nodes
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
source: recordings raft-join-without-expect
