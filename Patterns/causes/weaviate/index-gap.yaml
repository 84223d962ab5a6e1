title: Vector search misses stored objects
explanation: >-
  A kill after an import, or the slow fill of a replica, leaves vectors out of the index. No object is
  lost. Neither a restart nor writing the same objects again adds them.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/api/index-gap, decisive: true, counts: 2}
  - {finding: weaviate/index-untested, expected: true}
  - {finding: weaviate/storage/vector-log-cut, counts: 0}
  - {finding: weaviate/index-beyond-repair, counts: 0}
requires: [weaviate/api/index-gap, weaviate/index-untested]
repair-when: [weaviate/index-decidable]
leads-to: [weaviate/unclean-shutdown]
explains: [weaviate/storage/wal-corrupt, weaviate/storage/commit-log-truncated, weaviate/storage/multi-vector-skipped, weaviate/storage/vector-graph-odd]
remedy:
  title: Get the missing vectors into the index
  danger:
    - unless: [weaviate/index-beyond-repair]
      text: >-
        The clients are stopped, and each node with a gap restarts twice. Searches in these
        collections find nothing until the rebuild ends. Pause all other programs that write.
  steps:
    - do: Test all indexes, and rebuild those that have a gap or stay in doubt
      unless: [weaviate/index-beyond-repair]
      why: >-
        no object is rewritten, and the settings that the rebuild needs are removed afterwards. A
        replica that no rebuild mends is filled again from the others
      command: '{cluster:rebuild-index} --yes'
    - do: >-
        No rebuild helps here: only HNSW indexes have one, or it was tried, and no replica
        can replace the index. Create the collection anew and import its objects, or copy them to a
        new cluster with logtriage cluster copy. To accept the gap, pass --ignore weaviate/index-gap
      when: [weaviate/index-beyond-repair]
    - do: Check that search finds all objects
      command: '{cluster:verify}'
      otherwise: []
source: live servers, 1.32.5 and 1.39.0
