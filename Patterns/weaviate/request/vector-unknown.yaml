title: A request names a vector that the collection does not have
severity: warning
match:
  - 'target vector not found: {vector:word}'
  - 'does not have named vector {vector:word} configured'
  - 'does not have configuration for vector {vector:word}'
  - 'index for target vector {vector:word} not found'
  - 'vector config not found for target vector'
  - 'is configured without multiple named vectors, but received named vectors'
in: text
proves: The client expects other named vectors than the collection was created with.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate usecases/traverser @v1.39.0
examples:
  match:
    - 'ERROR explorer: get class: vector search: index queue: target vector not found: "default"'
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message class Note does not have named vector title configured. Available named vectors map[].'
  no-match:
    - 'INFO target vector: default'
