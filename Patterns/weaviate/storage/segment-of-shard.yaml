title: A shard does not open because a segment file of it is damaged
severity: error
match: 'init shard "{index:word}": create {bucket}init segment {path:path}: '
unless:
  - 'too many open files'
  - 'permission denied'
about: 'init shard "{id}"'
proves: This shard stays closed on this node while the file is there.
proves-not: 'That objects are lost: another node may hold the shard too.'
also:
  - weaviate/storage/segment-corrupt
  - weaviate/shard/load-failed
source: recordings segment-corrupt@1.39.0, healed-segment@1.32.5
examples:
  match:
    - '{"error":"init shard \"docs_x1\": init shard \"docs_x1\": create objects bucket: init disk segments: init segment /data/docs/x1/lsm/objects/segment-1.db: unexpected error loading segment","level":"error","msg":"Unable to load shard x1: init shard \"docs_x1\"","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"error":"init shard \"docs_x1\": context canceled","level":"error","msg":"Unable to load shard x1","time":"2026-01-02T03:04:05Z"}'
