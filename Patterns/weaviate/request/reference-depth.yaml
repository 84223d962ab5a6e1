title: A query follows more references than allowed
severity: warning
match:
  - 'nested references depth exceeds QUERY_CROSS_REFERENCE_DEPTH_LIMIT'
in: text
proves: The query was refused.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate usecases/traverser @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message nested references depth exceeds QUERY_CROSS_REFERENCE_DEPTH_LIMIT (5).'
  no-match:
    - 'INFO QUERY_CROSS_REFERENCE_DEPTH_LIMIT=5'
