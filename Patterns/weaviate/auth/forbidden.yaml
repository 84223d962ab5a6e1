title: A caller lacks a permission
severity: warning
match:
  - 'user ''{user}''{} has insufficient permissions to {permission:rest}'
  - 'forbidden action: user {user:word} has insufficient permissions to {permission:rest}'
proves: The named user has no permission to do this; the line appears in the log of the client or of the server.
proves-not: That it should be allowed.
also:
  - weaviate/api/request-failed
source: weaviate/weaviate usecases/auth/authorization/errors/errors.go
examples:
  match:
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"authorization, forbidden action: user ''anna'' has insufficient permissions to read_nodes [[Domain: nodes]]","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
    - 'Error: 403 {''message'': ''authorization, forbidden action: user \''anna\'' has insufficient permissions to R [data/Note]''}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
