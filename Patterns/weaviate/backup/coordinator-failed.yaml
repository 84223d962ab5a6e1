title: A backup or restore failed
severity: error
match:
  - '^coordinator: put_meta: {reason:rest}'
  - '^coordinator: {reason:rest}'
  - '^put_meta: {reason:rest}'
in: message
where:
  action:
    - '^create$'
    - '^restore$'
    - '^{action:word}_backup$'
  backup_id: '{backup:word}'
  level: error
proves: The backup or restore was not finished.
proves-not: That stored data is affected.
source: weaviate/weaviate usecases/backup/coordinator.go
examples:
  match:
    - '{"action":"create","backup_id":"b1","level":"error","msg":"coordinator: put_meta: Access Denied.","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"create","backup_id":"b1","level":"info","msg":"coordinator: backup completed successfully","time":"2026-01-02T03:04:05Z"}'
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
