title: The RAFT store on disk is damaged
explanation: >-
  The node cannot read raft.db or a snapshot, so it exits at every start. In a cluster, the other
  voting nodes keep the schema while a majority of them runs.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/raft/store-corrupt, decisive: true, expected: true}
  - container/restart-loop
  - container/exited-nonzero
  - weaviate/api/node-missing
  - weaviate/api/unreachable
requires: [weaviate/raft/store-corrupt]
over-when: [weaviate/api/whole]
leads-to: [weaviate/node-down]
explains:
  - weaviate/startup/restarting
  - weaviate/raft/*
  - weaviate/gossip/*
  - weaviate/api/shard-owner-unknown
  - weaviate/api/count-failed
confused-with:
  - cause: weaviate/raft-quorum-lost
    title: a lost quorum
    because: the other nodes still have a leader.
    when: [weaviate/api/one-leader]
next-check:
  command: |-
    {compose} logs --tail 30 {weaviate/raft/store-corrupt}
  why: the fatal line names the file
remedy:
  title: Get the schema back from another copy
  danger:
    - when: [weaviate/only-node]
      text: >-
        No other node has a copy of the schema. Do not delete or empty the volume: it still has the
        objects, and perhaps your backups.
    - unless: [weaviate/only-node]
      text: >-
        Do not start the node without its raft folder. It would replay the whole schema history, and
        delete the objects of any collection that was once deleted and recreated. Do not empty the
        volume either: it may have the only copy of a shard. If no healthy node is left, only a
        backup has the schema.
  steps:
    - do: Copy the raft folder from {weaviate.sound.service}, and start the node
      unless: [weaviate/only-node]
      for-each: weaviate.with-damaged-store
      why: the damaged one is kept as raft.broken. Do not change the schema while this runs
      command: '{cluster:copy-raft} --from {weaviate.sound.service} --yes {service}'
      otherwise:
        - do: Start the other nodes until they have a leader, and run logtriage again
    - do: Stop the node and its clients, and keep its volume as it is
      when: [weaviate/only-node]
    - do: >-
        Start the node on a new volume, and restore a backup. Without one, create the collections
        and import their objects again
      when: [weaviate/only-node]
    - do: Verify that the nodes form one cluster with matching, readable replicas
      unless: [weaviate/only-node]
      command: '{cluster:verify}'
      otherwise: []
source: recordings raft-store-corrupt
