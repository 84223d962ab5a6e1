title: A request does not say which named vector it means
severity: warning
match:
  - 'has multiple vectors, but no target vectors were provided'
  - 'please specify target vector name'
  - 'vectors found, specify target vector'
  - 'but received a single vector'
in: text
proves: The collection has named vectors, and the request names none.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate usecases/traverser @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message class Note has multiple vectors, but no target vectors were provided.'
  no-match:
    - 'INFO target vector: default'
