title: A backup with this id exists
severity: warning
match:
  - 'eaviate{}backup {id:word} already exists at'
  - '/v1/{}backup {id:word} already exists at'
  - 'with response body{}backup {id:word} already exists at'
in: text
proves: No new backup was made; the old one is unchanged.
source: weaviate/weaviate usecases/backup/scheduler.go @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/backups/filesystem: status code: 422, error: {"error":[{"message":"backup \"nightly\" already exists at \"/backups/nightly\""}]}'
  no-match:
    - 'INFO backup nightly created'
