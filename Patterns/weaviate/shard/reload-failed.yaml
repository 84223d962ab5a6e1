title: A collection could not be opened after its schema arrived
severity: error
match: 'failed to reload local index'
where:
  index: '^{collection:word}$'
identifies: true
about:
  - 'init shard "{id}"'
  - 'initializing shard "{shard}" of index "{folder}"'
proves: This node has the schema of the collection and could not open its data.
proves-not: That other replicas are affected.
also:
  - weaviate/storage/segment-corrupt
  - weaviate/storage/segment-of-shard
source: weaviate/weaviate cluster/schema @v1.39.0; recording segment-corrupt@1.39.0
examples:
  match:
    - '{"error":"add missing class Article during update index: create index: init shard MNgIVAsEaNMk of index article: init shard \"article_MNgIVAsEaNMk\": init shard \"article_MNgIVAsEaNMk\": create objects bucket: init disk segments: init segment /var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db: unexpected error loading segment \"/var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db\": runtime error: slice bounds out of range [:29649] with capacity 14523","index":"Article","level":"error","msg":"failed to reload local index","time":"2026-11-23T00:57:41Z"}'
  no-match:
    - '{"index":"Docs","level":"info","msg":"reload local index","time":"2026-01-02T03:04:05Z"}'
