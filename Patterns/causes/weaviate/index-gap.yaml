title: Vector search misses stored objects
explanation: >-
  The node ended without a shutdown after an import, so the last vectors are not in its index. No
  object is lost. Neither a restart nor writing the same objects again adds them.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/api/index-gap, decisive: true, counts: 2}
  - {finding: weaviate/index-untested, expected: true}
  - {finding: weaviate/storage/vector-log-cut, counts: 0}
requires: [weaviate/api/index-gap, weaviate/index-untested]
leads-to: [weaviate/unclean-shutdown]
explains: [weaviate/storage/wal-corrupt, weaviate/storage/commit-log-truncated]
remedy:
  title: Rebuild the vector index
  danger: The node restarts, and searches in these collections find nothing until the rebuild ends.
  steps:
    - do: Rebuild the indexes that have gaps
      why: no object is rewritten, and the settings that the rebuild needs are removed afterwards
      command: '{cluster:rebuild-index} --yes'
    - do: Check that search finds all objects
      command: '{cluster:verify}'
      otherwise: []
source: live servers, 1.32.5 and 1.39.0
