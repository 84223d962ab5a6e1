title: A shard was opened on a node
severity: info
match: 'Completed loading shard {shard} in {time:word}'
about: ' shard {id} in '
ends:
  - weaviate/shard/init-panic
  - weaviate/shard/load-all-failed
  - weaviate/shard/load-failed
  - weaviate/shard/reload-failed
  - weaviate/storage/property-lengths-corrupt
  - weaviate/storage/segment-corrupt
  - weaviate/storage/segment-of-shard
  - weaviate/storage/vector-index-unreadable
proves: This node holds a replica of the shard and has read it from disk.
proves-not: That it holds all objects.
source: weaviate/weaviate adapters/repos/db/shard_init.go
examples:
  match:
    - '{"level":"info","msg":"Completed loading shard article_1baAmaf88PaA in 5.232837ms","time":"2026-11-23T00:25:44Z"}'
  no-match:
    - '{"level":"info","msg":"Created shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'
