title: A shard could not be opened
severity: error
match:
  - 'Unable to load shard {shard}: {reason:rest}'
  - 'loading shard "{shard}" failed'
  - 'failed to load shard: {reason:rest}'
  - 'unexpected error loading shard'
  - 'Unable to load shard {shard:word}'
where:
  level:
    - 'error'
    - 'fatal'
unless: 'context canceled'
services: [weaviate]
about:
  - 'init shard "{id}"'
  - 'initializing shard "{shard}" of index "{folder}"'
proves: This node cannot serve the shard.
proves-not: 'Why: the error tells; that other replicas are affected.'
source: weaviate/weaviate adapters/repos/db/shard_lazyloader.go, migrator.go @v1.32.5
examples:
  match:
    - '{"error":"open segment: unexpected EOF","level":"error","msg":"Unable to load shard docs","time":"2026-01-02T03:04:05Z"}'
    - '{"error":"open segment: unexpected EOF","level":"error","msg":"loading shard \"kq3Zp0aB1cDe\" failed","time":"2026-01-02T03:04:05Z"}'
    - '{"error":"open segment: unexpected EOF","level":"error","msg":"failed to load shard: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
    - '{"error":"open segment: unexpected EOF","level":"error","msg":"unexpected error loading shard","time":"2026-01-02T03:04:05Z"}'
    - '{"error":"init shard","level":"error","msg":"Unable to load shard kq3Zp0aB1cDe: init shard \"docs_kq3Zp0aB1cDe\": create objects bucket: open /var/lib/weaviate/docs: no such file or directory","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"level":"info","msg":"Completed loading shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'
