title: A dynamic index was refused
severity: error
match:
  - 'the dynamic index can only be created when async indexing is enabled'
  - 'the dynamic index can only be created under async indexing'
proves: ASYNC_INDEXING is not set on this node.
proves-not: A fault of the server.
also:
  - weaviate/api/request-failed
source: weaviate/weaviate usecases/schema/class.go @v1.35.0
examples:
  match:
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"the dynamic index can only be created when async indexing is enabled","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
    - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"the dynamic index can only be created under async indexing environment (ASYNC_INDEXING=true)"}]}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
