title: RAFT timed out at startup
explanation: >-
  The node found no leader or too few voters within RAFT_BOOTSTRAP_TIMEOUT, and exited. The missing
  nodes are the cause; the exit is only the result.
class: cluster-membership
applies-to: weaviate
evidence:
  - {finding: weaviate/raft/bootstrap-timeout, decisive: true, expected: true}
requires: [weaviate/raft/bootstrap-timeout]
over-when: [weaviate/api/whole]
remedy:
  title: Start the nodes that are missing
  steps:
    - do: Start all nodes
      command: '{cluster:up}'
    - do: Give the nodes new IP addresses if they still try to join after a minute
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Fill the replicas
      when: [weaviate/api/one-leader]
      why: >-
        before 1.38, a replica does not get the objects that it missed by itself. This switches
        async replication on, for good, in each collection with a factor above 1
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: Check for one cluster whose replicas agree and whose objects can be read
      command: '{cluster:verify}'
      otherwise: []
source: weaviate/weaviate cluster/service.go @v1.32.5
