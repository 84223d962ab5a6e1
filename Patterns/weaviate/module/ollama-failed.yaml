title: Ollama did not answer a module
severity: warning
match: 'connection to Ollama API failed with {reason:rest}'
proves: The Ollama endpoint refused, failed or could not be reached.
proves-not: Whether the model or the address is at fault.
also:
  - weaviate/request/provider-path-unknown
  - weaviate/api/request-failed
source: weaviate/weaviate modules/generative-ollama/clients/ollama.go @v1.32.5
examples:
  match:
    - '{"action":"requests_total","error":"connection to Ollama API failed with status: 404 error: model not found","level":"error","msg":"unexpected error","query_type":"get","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
