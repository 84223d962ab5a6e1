title: The limit of collections or tenants is reached
severity: error
match:
  - 'maximum number of collections ({limit:int}) reached'
  - 'USAGE_LIMIT_EXCEEDED'
  - '{kind:word} count limit of {limit:int} reached'
proves: A configured limit refuses new collections or tenants.
proves-not: A fault.
also:
  - weaviate/api/request-failed
source: weaviate/weaviate usecases/schema/class.go @v1.36.0
examples:
  match:
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"cannot create collection: maximum number of collections (100) reached - please consider multi-tenancy","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
    - 'ERROR POST /v1/schema/Note/tenants: status code: 429, error: {"error":[{"message":"usage limit exceeded: tenants count limit of 10 reached"}]}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
