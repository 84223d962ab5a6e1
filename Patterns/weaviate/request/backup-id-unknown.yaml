title: A restore names a backup that the backend does not have
severity: warning
match:
  - 'backup id {id:word} does not exist'
in: text
proves: Nothing was restored.
source: weaviate/weaviate usecases/backup/scheduler.go @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/backups/filesystem/nightly/restore: status code: 404, error: {"error":[{"message":"backup id \"nightly\" does not exist: not found"}]}'
  no-match:
    - 'INFO backup id nightly'
