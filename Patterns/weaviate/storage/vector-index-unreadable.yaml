title: The vector index of a shard cannot be read
severity: error
match: 'restore hnsw index "{}": {reason:rest}'
where:
  level: [error, fatal]
unless:
  - 'permission denied'
  - 'too many open files'
  - 'no space left'
  - 'read-only file system'
  - 'cannot allocate memory'
  - 'context canceled'
  - 'unsupported'
about: 'init shard "{id}"'
proves: The shard stays closed on this node.
proves-not: That its objects are lost.
source: weaviate/weaviate adapters/repos/db/vector/hnsw/startup.go
examples:
  match:
    - '{"level":"error","msg":"init vector index: restore hnsw index \"main\": unexpected EOF","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"level":"error","msg":"init vector index: restore hnsw index \"main\": permission denied","time":"2026-01-02T03:04:05Z"}'
