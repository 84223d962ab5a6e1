title: A request names a tenant that is not active
severity: warning
match:
  - 'eaviate{}tenant not active'
  - '/v1/{}tenant not active'
  - 'explorer: {}tenant not active'
  - 'protocol GRPC{}tenant not active'
  - 'with response body{}tenant not active'
in: text
proves: The data of the tenant exists, and is not loaded.
also:
  - weaviate/client/query-failed
  - weaviate/tenants/not-active
source: weaviate/weaviate entities/errors @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message tenant not active: ''acme''.'
  no-match:
    - 'ERROR login: tenant not active: ''acme'''
