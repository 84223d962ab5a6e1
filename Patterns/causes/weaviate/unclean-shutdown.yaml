title: The node recovered from an unclean stop
explanation: >-
  After a kill, write-ahead logs and commit logs end abruptly. The next start replays them, which is
  normal recovery.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/storage/wal-corrupt, counts: 0}
requires: [weaviate/storage/wal-corrupt]
over-when: [weaviate/api/whole, weaviate/startup/serving, weaviate/api/ready]
source: recordings killed-while-writing, oom-killed
