title: A request and its collection disagree about tenants
severity: warning
match:
  - 'has multi-tenancy enabled, but request was without tenant'
  - 'has multi-tenancy disabled, but request was with tenant'
in: text
# The node logs this by itself when the shards of a collection with tenants are listed.
unless: 'get read replicas location'
proves: The request was refused.
also:
  - weaviate/client/query-failed
  - weaviate/tenants/missing-in-request
source: weaviate/weaviate adapters/repos/db/multitenancy @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message class Note has multi-tenancy enabled, but request was without tenant.'
  no-match:
    - '{"error":"class Note has multi-tenancy enabled, but request was without tenant","level":"error","msg":"get read replicas location"}'
