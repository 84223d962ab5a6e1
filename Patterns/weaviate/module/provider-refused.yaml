title: A provider answered a module with an error
severity: warning
match:
  - 'connection to: {provider} API failed with status: {status:int} error: {reason:rest}'
  - 'connection to: {provider} API failed with status: {status:int}'
  - 'connection to: {endpoint:word} failed with status: {status:int}'
proves: 'The provider refused or failed (401: key, 404: model, 429: limit).'
proves-not: That it lasts.
also:
  - weaviate/request/provider-rate-limit
  - weaviate/api/request-failed
source: weaviate/weaviate usecases/modulecomponents/clients
examples:
  match:
    - '{"action":"requests_total","error":"connection to: OpenAI API failed with status: 429 error: Rate limit reached","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
