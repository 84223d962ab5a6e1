title: RAFT timed out at startup
explanation: >-
  The node found no leader or too few voters within RAFT_BOOTSTRAP_TIMEOUT, and exited. The missing
  nodes are the cause; the exit is only the result.
prior: rare
class: cluster-membership
applies-to: weaviate
evidence:
  - finding: weaviate/raft/bootstrap-timeout
    strength: always
    decisive: true
requires: [weaviate/raft/bootstrap-timeout]
over-when: [weaviate/api/whole]
remedy:
  title: Start the nodes that are missing
  steps:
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
source: weaviate/weaviate cluster/service.go @v1.32.5
