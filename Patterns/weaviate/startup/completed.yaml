title: A node started and then opened its REST API
severity: neutral
# The finding has the time of the start, so it ends only what an earlier process logged.
match: 'auto schema enabled setting is set to'
sequence: {then: 'Serving weaviate at', within: 30m}
ends:
  - weaviate/disk/read-only-file-system
  - weaviate/disk/set-readonly
  - weaviate/disk/set-readonly-failed
  - weaviate/disk/usage-high
  - weaviate/memory/set-readonly
  - weaviate/runtime/permission-denied
  - weaviate/shard/compaction-halted
  - weaviate/shard/flush-halted
  - weaviate/shard/read-only
  - weaviate/shard/read-only-disk
  - weaviate/shard/read-only-memory
  - weaviate/startup/metrics-failed
  - weaviate/startup/schema-manager-failed
  - weaviate/startup/schema-store-corrupt
proves: A new process could open its data path. Shards do not stay read-only across a start.
proves-not: That the disk has room, or that all shards load.
also:
  - weaviate/startup/auto-schema
  - weaviate/startup/not-serving
source: weaviate/weaviate adapters/handlers/rest/configure_api.go; repairs of 1.27.27, 1.32.5 and 1.39.0
examples:
  match:
    - '{"action":"startup","auto_schema_enabled":true,"level":"info","msg":"auto schema enabled setting is set to \"true\"","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
