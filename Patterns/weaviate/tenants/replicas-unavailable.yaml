title: A request could not find the replicas of a shard
severity: info
match: 'get read replicas location'
proves: The node could not tell where the replicas are for this request.
proves-not: 'A fault: a request without tenant causes it.'
also:
  - weaviate/tenants/missing-in-request
source: weaviate/weaviate cluster/router @v1.39.0; recording healthy-raft@1.39.0
examples:
  match:
    - '{"error":"class Tenanted has multi-tenancy enabled, but request was without tenant","level":"error","msg":"get read replicas location","shardName":"a","tenantName":"","time":"2026-11-23T00:29:36Z"}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
