title: A request set shards to read-only
explanation: >-
  Somebody set the status through the API; neither disk nor memory did. Writes to these shards are
  refused until the status is set back.
class: refused-by-policy
applies-to: weaviate
evidence:
  - {finding: weaviate/shard/read-only-on-request, counts: 2, expected: true}
  - weaviate/api/shards-read-only
  - weaviate/shard/write-refused-read-only
requires:
  - [weaviate/shard/read-only-on-request]
  - [weaviate/api/shards-read-only, weaviate/shard/write-refused-read-only]
refuted-by:
  - finding: weaviate/shard/read-only
    because: the node itself made shards read-only
over-when: [weaviate/api/shards-writable]
leads-to: [weaviate/replicas-diverged]
explains: [weaviate/shard/*, weaviate/replication/*, weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Make the shards writable, unless they are meant to be read-only
  steps:
    - do: Set the shards back to READY
      command: '{cluster:writable} --yes'
    - do: Check for one cluster whose replicas agree and whose objects can be read
      command: '{cluster:verify}'
      otherwise: []
source: a live server, 1.39.0
