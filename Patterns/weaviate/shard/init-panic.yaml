title: Opening a shard crashed
severity: error
match: 'panic during shard initialization'
about:
  - 'init shard "{id}"'
  - 'initializing shard "{shard}" of index "{folder}"'
proves: The shard is not usable on this node.
proves-not: 'Whose fault it is: damaged files are the usual reason.'
also:
  - weaviate/runtime/panic
source: weaviate/weaviate adapters/repos/db/shard_init.go @v1.32.5
examples:
  match:
    - '{"error":"unexpected error initializing shard","index":"docs","level":"error","msg":"panic during shard initialization","shard":"kq3Zp0aB1cDe","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"level":"info","msg":"Created shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'
