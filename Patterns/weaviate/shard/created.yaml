title: A shard was created on a node
severity: info
match: 'Created shard {shard} in {time:word}'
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
proves: This node holds a replica of the shard from this moment on (the collection is written in lower case).
proves-not: That it holds objects.
source: weaviate/weaviate adapters/repos/db/shard_init.go
examples:
  match:
    - '{"level":"info","msg":"Created shard passages_twOlr9sA2e34 in 6.787943ms","time":"2026-11-23T01:47:55Z"}'
    - 'time="2026-11-23T01:52:09Z" level=info msg="Created shard passages_0f0zdx2526mI in 10.965904ms"'
  no-match:
    - '{"level":"info","msg":"Completed loading shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'
