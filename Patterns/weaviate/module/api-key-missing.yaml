title: The API key for a module's provider is missing
severity: error
match:
  - 'neither in request header: {header:word} nor in the environment variable under {variable:word}'
  - 'key found neither in request header: {header:word} nor in environment variable under {variable:word}'
proves: Neither the request nor the node gives a key for the provider.
proves-not: That the provider would accept it.
also:
  - weaviate/client/query-failed
  - weaviate/api/request-failed
source: weaviate/weaviate usecases/modulecomponents/clients
examples:
  match:
    - '{"action":"requests_total","error":"API Key: no api key found neither in request header: X-Openai-Api-Key nor in environment variable under OPENAI_APIKEY","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message no api key found for Anthropic neither in request header: X-Anthropic-Api-Key nor in the environment variable under ANTHROPIC_APIKEY.'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
