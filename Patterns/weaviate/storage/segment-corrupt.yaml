title: A segment file of a shard is damaged
severity: error
match:
  - 'unexpected error loading segment "{path}": {reason:rest}'
  - 'init segment {path}: {reason:rest}'
  - 'read segment file checksum: {reason:rest}'
where:
  level:
    - 'error'
    - 'fatal'
    - 'warning'
unless:
  - 'too many open files'
  - 'permission denied'
  - 'cannot allocate memory'
  - 'memory mappings'
  - 'no such file'
  - 'no space left'
  - 'read-only file system'
  - 'context canceled'
  - 'unsupported version'
about: 'init shard "{id}"'
proves: This file cannot be read, so its shard does not load on this node.
proves-not: That other replicas of the shard are damaged.
also:
  - weaviate/shard/load-failed
  - weaviate/shard/reload-failed
source: recording segment-corrupt@1.39.0
examples:
  match:
    - '{"error":"add missing class Article during update index: create index: init shard MNgIVAsEaNMk of index article: init shard \"article_MNgIVAsEaNMk\": init shard \"article_MNgIVAsEaNMk\": create objects bucket: init disk segments: init segment /var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db: unexpected error loading segment \"/var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db\": runtime error: slice bounds out of range [:29649] with capacity 14523","index":"Article","level":"error","msg":"failed to reload local index","time":"2026-11-23T00:57:41Z"}'
    - '{"level":"error","msg":"Unable to load shard kq3Zp0aB1cDe: init shard \"docs_kq3Zp0aB1cDe\": create objects bucket: init disk segments: init segment /var/lib/weaviate/docs/kq3Zp0aB1cDe/lsm/objects/segment-1.db: parse header: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
    - '{"error":"read segment file checksum: EOF","level":"error","msg":"Unable to load shard kq3Zp0aB1cDe","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"hnsw_load_commit_log_corruption","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered","time":"2026-01-02T03:04:05Z"}'
