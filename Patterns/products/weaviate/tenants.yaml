product: weaviate
rules:
  - id: weaviate/tenants/missing-in-request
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

  - id: weaviate/tenants/not-active
    title: A tenant is not active
    severity: warning
    match: 'tenant not active: ''{tenant}'''
    services: [weaviate]
    proves: The tenant is deactivated or offloaded.
    proves-not: A fault.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate entities/errors/errors_multitenancy.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"tenant not active: ''tenant-1''","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"tenant not found: \"tenant-1\"","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/tenants/not-found
    title: A tenant does not exist
    severity: warning
    match:
      - 'tenant not found: "{tenant}"'
      - 'tenant not found: ''{tenant}'''
    services: [weaviate]
    proves: The node that answered does not know this tenant.
    proves-not: Whether it was never made or its entry is late.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate entities/errors/errors_multitenancy.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"tenant not found: \"tenant-1\"","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"tenant not active: ''tenant-1''","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/tenants/offload-bucket-failed
    title: The bucket for offloaded tenants could not be created
    severity: error
    match: 'can''t create offload bucket: {bucket} at endpoint {endpoint:word}'
    versions: '>=1.26.0'
    proves: The offload module cannot work, and the process exits.
    proves-not: Whether the credentials or the endpoint are at fault.
    also:
      - weaviate/module/init-failed
    check: Check OFFLOAD_S3_BUCKET, the endpoint and the credentials of the offload module.
    source: weaviate/weaviate modules/offload-s3/module.go @v1.32.5
    examples:
      match:
        - '{"action":"startup","level":"fatal","msg":"modules didn''t initialize: init module 3 (\"offload-s3\"): can''t create offload bucket: weaviate-offload at endpoint s3.amazonaws.com access denied","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/tenants/offload-failed
    title: A tenant could not be moved to or from the cloud
    severity: error
    match:
      - '^uploading$'
      - '^downloading$'
      - '^deleting$'
    in: message
    where:
      action:
        - '^upload_tenant_to_cloud$'
        - '^download_tenant_from_cloud$'
        - '^deleting_tenant_from_cloud$'
      tenant: '{tenant:word}'
    versions: '>=1.26.0'
    proves: Moving the data of this tenant failed; it stays in its intermediate state.
    proves-not: That data is lost.
    check: Check OFFLOAD_S3_BUCKET, the endpoint and the credentials of the offload module.
    source: weaviate/weaviate adapters/repos/db/migrator_shard_status_ops.go @v1.32.5
    examples:
      match:
        - '{"action":"upload_tenant_to_cloud","error":"NoSuchBucket","level":"error","msg":"uploading","name":"docs","tenant":"tenant-1","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/tenants/offload-no-data
    title: A tenant that should be moved has no data
    severity: neutral
    match:
      - 'no data to download for shard'
      - 'no data to upload for shard'
    proves: The shard is empty.
    proves-not: A fault.
    source: weaviate/weaviate modules/offload-s3/module.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"no data to download for shard","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"no data to upload for shard","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/tenants/replicas-unavailable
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

  - id: weaviate/tenants/update-failed
    title: Changing tenants failed
    severity: error
    match:
      - 'error updating tenants'
      - 'error deleting tenants'
      - 'error getting tenants'
      - '^UpdateTenantsProcess'
      - '^empty UpdateTenantsProcess'
      - '^HaltForTransfer'
      - '^getLocalShardNoShutdown'
    in: message
    where:
      level: 'error'
    services: [weaviate]
    proves: A change of tenants was not done on this node.
    proves-not: That data is lost.
    check: Read the reason in the line, and start the operation again once it is resolved.
    source: weaviate/weaviate usecases/schema/executor.go
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"error updating tenants","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error deleting tenants","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error getting tenants","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"UpdateTenantsProcess","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"empty UpdateTenantsProcess","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"HaltForTransfer","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"getLocalShardNoShutdown","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
