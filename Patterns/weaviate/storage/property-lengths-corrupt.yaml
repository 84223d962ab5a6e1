title: The property length file of a shard is damaged
severity: warning
match:
  - 'Recovered from panic in NewJsonShardMetaData, original error: {reason:rest}'
  - 'failed sanity check, empty prop len tracker file {path:word} has length 0'
  - 'convert old property length tracker'
  - 'read property length tracker file:{reason:rest}'
about: 'init shard "{id}"'
proves: 'The file could not be read: the weights of keyword searches start anew, or the shard does not load.'
proves-not: That objects are lost.
source: weaviate/weaviate adapters/repos/db/inverted/new_prop_length_tracker.go @v1.32.5
examples:
  match:
    - '{"level":"warning","msg":"Recovered from panic in NewJsonShardMetaData, original error: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
    - '{"level":"warning","msg":"failed sanity check, empty prop len tracker file docs has length 0","time":"2026-01-02T03:04:05Z"}'
    - '{"level":"warning","msg":"convert old property length tracker","time":"2026-01-02T03:04:05Z"}'
    - '{"level":"warning","msg":"read property length tracker file:context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"level":"warning","msg":"prop len tracker file /x/proplengths does not exist, creating new tracker","time":"2026-01-02T03:04:05Z"}'
