title: The node has no private IP address
explanation: >-
  A node announces the container's first private (RFC 1918) address to its peers. This network has
  none, so node discovery (gossip) cannot start and the process exits.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/gossip/no-private-address, decisive: true, expected: true}
  - container/restart-loop
  - {finding: compose/weaviate/subnet-not-private, counts: 2}
requires: [weaviate/gossip/no-private-address]
over-when: [weaviate/api/whole]
remedy:
  title: Give the network a private subnet
  danger: >-
    All containers are recreated. First save any data that is outside volumes. Do not use docker
    compose down: the new containers would not get the anonymous volumes of the old ones.
  steps:
    - do: >-
        Give the network a subnet in 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16 in the compose
        file; this shows the current one
      command: |-
        docker network inspect --format '{{json .IPAM.Config}}' {network}
    - do: Stop the containers
      command: '{compose} stop'
    - do: Remove the network
      command: 'docker network rm {network}'
    - do: Create the network and the containers again; the volumes are kept
      command: '{up-all} --force-recreate'
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Bring all replicas up to date
      when: [weaviate/api/one-leader]
      why: >-
        before 1.38, a replica does not catch up by itself. This enables background sync (async
        replication) in each collection whose replicas differ, and leaves it on. If objects are
        missing, the clients are stopped during a check for missed deletes. If a vector index is
        incomplete afterwards, it is rebuilt, which stops the clients and restarts its node
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: weaviate/weaviate usecases/cluster/state.go @v1.32.5 (hashicorp/memberlist)
