title: A request to a multi-tenant collection names no tenant
severity: neutral
match:
  - 'has multi-tenancy enabled, but request was without tenant'
  - 'has multi-tenancy disabled, but request was with tenant'
proves: The request does not match the collection; a status request that walks over all shards writes it too.
proves-not: A fault of the server.
also:
  - weaviate/request/tenant-mismatch
  - weaviate/tenants/replicas-unavailable
source: weaviate/weaviate cluster/router @v1.39.0; recording healthy-raft@1.39.0
examples:
  match:
    - '{"error":"class Tenanted has multi-tenancy enabled, but request was without tenant","level":"error","msg":"get read replicas location","shardName":"a","tenantName":"","time":"2026-11-23T00:29:36Z"}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
