title: A text search was sent to a collection without a vectorizer
severity: warning
match:
  - 'VectorFromInput was called without vectorizer'
  - 'has no vectorizer module configured'
in: text
proves: The collection cannot turn text into a vector.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate usecases/modules/modules.go @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message VectorFromInput was called without vectorizer.'
  no-match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message tenant not found.'
