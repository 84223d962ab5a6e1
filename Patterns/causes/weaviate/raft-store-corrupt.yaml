title: The RAFT store on disk is damaged
explanation: >-
  The node cannot read raft.db or a snapshot, so it exits at every start. The other voters keep the
  schema while a majority of them runs.
prior: normal
class: data-damaged
applies-to: weaviate
evidence:
  - finding: weaviate/raft/store-corrupt
    strength: always
    decisive: true
  - finding: container/restart-loop
    strength: usually
  - finding: container/exited-nonzero
    strength: sometimes
  - finding: weaviate/api/node-missing
    strength: usually
  - finding: weaviate/api/unreachable
    strength: usually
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
  title: Give the damaged node the RAFT state of a healthy one
  danger:
    - text: >-
        Do not start the node without its raft folder. It would replay the whole schema history, and
        delete the objects of any collection that was once deleted and recreated. Do not empty the
        volume either: it may have the only copy of a shard. If no healthy node is left, only a
        backup has the schema.
  steps:
    - do: Check that the other nodes have a leader
      command: |-
        {weaviate.curl} -s localhost:{weaviate.sound.port}/v1/cluster/statistics | grep -o '"leaderId":"[^"]*"' | sort -u
      expect: one line with a name. If there is none, start the other nodes first
    - do: Copy the raft folder from a healthy node; the damaged one is kept as raft.broken
      for-each: weaviate.with-damaged-store
      why: do not change the schema while this runs
      command: |-
        {stop}
        {compose} exec -T {weaviate.sound.service} tar -C {weaviate.sound.data-path} -cf - raft | {run:sh} -c 'cd {data-path} && new=raft.new.$(date +%s) && mkdir $new && tar -C $new -xf - && [ -s $new/raft/raft.db ] &&
          mv raft raft.broken && mv $new/raft raft && rmdir $new && ls raft'
      expect: raft.db and snapshots
    - do: Start it
      for-each: weaviate.with-damaged-store
      command: |-
        {up}
    - do: Wait until it is ready
      command: |-
        {define:ready}
        ready {port} ready 40 || { {compose} restart {fetcher} && ready {port}; }
      why: >-
        this node does not contact the others. If it stays alone, the command restarts another node,
        which then connects to it
      otherwise:
        - do: Wait until it is ready
          command: |-
            {define:ready}
            ready {port}
          for-each: weaviate.with-damaged-store
      for-each: weaviate.with-damaged-store
source: recordings raft-store-corrupt
