title: A text could not be turned into a vector
severity: warning
match:
  - 'remote client vectorize: {reason:rest}'
  - 'send POST request: {reason:rest}'
services: [weaviate]
proves: The inference service did not do its work for a request.
proves-not: 'Whether it is down, busy or refuses the request: the text tells.'
also:
  - weaviate/request/provider-not-resolved
  - weaviate/api/request-failed
source: weaviate/weaviate modules/*/vectorizer/*.go
examples:
  match:
    - '{"action":"requests_total","api":"graphql","error":"vectorize params: remote client vectorize: send POST request: Post \"http://t2v-transformers:8080/vectors\": dial tcp: lookup t2v-transformers on 127.0.0.11:53: no such host","level":"error","msg":"unexpected error","query_type":"get","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"transformer_remote_wait_for_startup","level":"warning","msg":"transformer remote inference service not ready","time":"2026-01-02T03:04:05Z"}'
