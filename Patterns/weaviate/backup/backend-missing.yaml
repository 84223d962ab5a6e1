title: The module for a backup backend is not enabled
severity: error
match:
  - 'no backup backend "{backend}"'
  - 'no backup provider "{backend}"'
  - 'no backup backend {backend:word} '
  - 'no backup provider {backend:word} '
proves: The backup module is not in ENABLE_MODULES of this node.
proves-not: Whether other nodes have it.
also:
  - weaviate/api/request-failed
source: weaviate/weaviate usecases/backup/backupper.go
examples:
  match:
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"no backup backend \"s3\": backup: s3 not found, did you enable the right module?","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"no backup provider \"s3\", did you enable the right module?","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
    - 'ERROR POST /v1/backups/filesystem: status code: 422, error: {"error":[{"message":"no backup backend \"filesystem\": backup: filesystem not found, did you enable the right module?"}]}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
