title: A shard could not be loaded in the background
severity: error
match: 'failed to load all shards: {reason:rest}'
unless: 'context canceled'
about:
  - 'init shard "{id}"'
  - 'initializing shard "{shard}" of index "{folder}"'
proves: At least one shard of this node stays closed.
proves-not: Which one, beyond the text.
source: weaviate/weaviate adapters/repos/db/migrator.go @v1.32.5
examples:
  match:
    - '{"action":"load_all_shards","level":"error","msg":"failed to load all shards: open segment: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"load_all_shards","level":"error","msg":"failed to load all shards: context canceled","time":"2026-01-02T03:04:05Z"}'
