title: Two nodes have swapped IP addresses
explanation: >-
  The nodes were stopped together and started in another order, so Docker gave each the address that
  RAFT stores for the other. They respond and have a leader, but it cannot register them, so they
  keep trying to join. After every start, they exit when RAFT_BOOTSTRAP_TIMEOUT expires (600 seconds
  by default).
prior: normal
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/rejoin/several-without-end
    strength: always
    decisive: true
  - finding: weaviate/api/addresses-swapped
    strength: sometimes
    leak: specific
  - finding: weaviate/gossip/name-conflict
    strength: usually
    leak: uncommon
  - finding: weaviate/raft/bootstrap-timeout
    strength: sometimes
requires: [weaviate/rejoin/several-without-end]
refuted-by:
  - finding: weaviate/api/no-leader
    because: there is no leader, so something else keeps the nodes out
  - finding: weaviate/api/several-leaders
    because: the nodes are separate RAFT clusters
risk-when:
  - finding: weaviate/api/addresses-swapped
    explanation: >-
      The leader has the IP address that RAFT stores for another node. Schema changes can fail, and
      the nodes exit after RAFT_BOOTSTRAP_TIMEOUT if they cannot register. Run logtriage again a
      minute after their start: it gives the repair if they are still trying to join.
  - finding: weaviate/rejoin/one-without-end
    explanation: >-
      {weaviate/rejoin/one-without-end} keeps trying to join although it is already a member. If
      this continues, the node exits after RAFT_BOOTSTRAP_TIMEOUT.
leads-to: [weaviate/raft-bootstrap-timeout]
explains: [weaviate/gossip/*, weaviate/raft/*, weaviate/api/count-failed, container/restart-loop]
confused-with:
  - cause: weaviate/address-conflict
    title: an address conflict in gossip
    because: gossip is stable; the wrong address is the one stored in RAFT.
    when: [weaviate/api/whole]
next-check:
  command: |-
    {compose} logs --since 5s | grep -c 'attempting to join'
  why: '0 means that no node is still trying to join'
remedy:
  title: Give every node a new IP address
  danger:
    - text: >-
        Do not just restart one or all nodes: Docker gives them the same addresses again. Restarting
        only the leader also leaves the addresses swapped.
  steps:
    - do: Stop the nodes, block their old addresses with temporary containers, and start the nodes
      why: the temporary containers exit after two minutes
      command: |-
        {compose} stop {weaviate.services}
        for s in {weaviate.services}; do {compose} run --rm -d --no-deps --entrypoint sleep $s 120; done
        {compose} start {weaviate.services}
      check: |-
        {compose} logs --since 5s {weaviate.services} | grep -c 'attempting to join'
      expect: '0, after one minute'
    - do: Wait until all nodes are ready. If one does not join, this restarts the leader
      why: the leader may still be connected to a node's old address. Restarting the affected node does not help
      command: |-
        {define:ready}
        for p in {weaviate.ports}; do ready $p ready 90 || {
          leader=$(for q in {weaviate.ports}; do {weaviate.curl} -s localhost:$q/v1/cluster/statistics; done | sed -n 's/.*"leaderId":"\([^"]\{1,\}\)".*/\1/p' | head -n 1)
          for n in {weaviate.named}; do [ "${n#*:}" != "$leader" ] || {compose} restart ${n%:*}; done; ready $p; }; done
      expect: each port is ready
source: recordings addresses-swapped, addresses-swapped-ended
