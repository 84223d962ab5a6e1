title: The node has no private IP address
explanation: >-
  Gossip advertises the container's first private (RFC 1918) address. This network has none, so
  gossip cannot start and the process exits.
prior: rare
class: setting-invalid
applies-to: weaviate
evidence:
  - finding: weaviate/gossip/no-private-address
    strength: always
    decisive: true
  - finding: container/restart-loop
    strength: usually
  - finding: compose/weaviate/subnet-not-private
    strength: sometimes
    leak: specific
requires: [weaviate/gossip/no-private-address]
over-when: [weaviate/api/whole]
remedy:
  title: Give the network a private subnet
  danger: >-
    All containers are recreated. First save any data that is on no volume. Do not use docker
    compose down: the new containers would not get the anonymous volumes of the old ones.
  steps:
    - do: >-
        Give the network a subnet in 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16 in the compose
        file; this shows the current one
      command: |-
        docker network inspect --format '{{json .IPAM.Config}}' {network}
    - do: Recreate the network and the containers; the volumes are kept
      command: |-
        {compose} stop && docker network rm {network}; {compose} up -d --force-recreate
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
source: weaviate/weaviate usecases/cluster/state.go @v1.32.5 (hashicorp/memberlist)
