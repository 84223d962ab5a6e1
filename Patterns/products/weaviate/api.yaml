product: weaviate
rules:
  - id: weaviate/api/batch-failed
    title: A gRPC batch failed
    severity: warning
    match:
      - 'failed to batch objects: {reason:rest}'
      - 'transient replication errors for objects'
    versions: '>=1.34.0'
    proves: Some objects of a batch were not stored at this attempt.
    proves-not: Which ones; the client is told.
    also:
      - weaviate/replication/not-enough-replicas
    check: Read the reason in the line and in the client's response. Send the failed objects again once it is resolved.
    source: weaviate/weaviate adapters/handlers/grpc/v1/batch/worker.go @v1.36.0
    examples:
      match:
        - '{"level":"error","msg":"failed to batch objects: cannot reach enough replicas","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"retrying 12 transient replication errors for objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/batch-references-failed
    title: A batch of references failed
    severity: warning
    match:
      - 'failed to batch references: {reason:rest}'
      - 'transient replication errors for references'
      - 'context error before sending objects'
      - 'context error before sending references'
    versions: '>=1.34.0'
    proves: Some references or objects of a batch were not stored at this attempt.
    proves-not: Which ones; the client is told.
    check: Read the reason in the line and in the client's response. Send the failed objects again once it is resolved.
    source: weaviate/weaviate adapters/handlers/grpc/v1/batch/worker.go @v1.36.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to batch references: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"transient replication errors for references","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"context error before sending objects","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"context error before sending references","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/class-not-found-peer
    title: A peer does not know the collection that it is asked for
    severity: error
    match: 'class not found "{collection}"'
    unless: 'hashbeat iteration failed'
    proves: The node that was asked does not have this collection in its schema at this moment.
    proves-not: A lasting fault, when it is seen once after the collection was made.
    also:
      - weaviate/api/count-failed
      - weaviate/replication/peer-error
    check: >-
      Run `logtriage cluster` to see which nodes have the collection. If none has it, correct its name in the client,
      or create it.
    source: weaviate/weaviate usecases/replica/errors/errors.go
    examples:
      match:
        - '{"host":"192.168.64.2:7103","level":"info","msg":"poll object count for count(*) aggregation: status code: 500, error: count objects: class not found \"Article\"\n","shard":"2604Vnrn9ESH","time":"2026-11-23T00:57:54Z"}'
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 500, error: class not found \"Docs\"","op":"broadcast","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"local index \"Docs\" not found","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/classification-failed
    title: A classification failed
    severity: warning
    match: 'classification execution failure'
    proves: A classification was not finished.
    proves-not: That objects are lost.
    check: Read the reason in the line, and start the operation again once it is resolved.
    source: weaviate/weaviate usecases/classification/classifier_run.go
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"classification execution failure","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/batch-abandoned
    title: A client disconnected before its batch was answered
    severity: warning
    match: 'broken pipe'
    in: message
    where:
      hint: '{hint:rest}'
      path: '/v1/batch/'
    proves: The client or a proxy closed the connection while the node worked on a batch.
    proves-not: That the objects were not stored.
    also:
      - weaviate/api/client-gone
    source: weaviate/weaviate adapters/handlers/rest/panics_middleware.go
    examples:
      match:
        - '{"hint":"Increase the timeout","level":"error","method":"POST","msg":"broken pipe","path":{"Host":"","Path":"/v1/batch/objects"},"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"hint":"Increase the timeout","level":"error","method":"POST","msg":"broken pipe","path":{"Host":"","Path":"/v1/graphql"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/client-gone
    title: A client disconnected before it got the response
    severity: info
    match: 'broken pipe'
    in: message
    where:
      hint: '{hint:rest}'
      path: '^{path:word}$'
    proves: The connection was closed by the client or a proxy.
    proves-not: A fault of the server.
    source: weaviate/weaviate adapters/handlers/rest/panics_middleware.go
    examples:
      match:
        - '{"description":"Client closed the connection","hint":"Increase the timeout","level":"error","method":"POST","msg":"broken pipe","path":"/v1/graphql","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft-net","error":"write: broken pipe","level":"error","msg":"failed to flush response","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/write-timeout
    title: A request took longer than the server's --write-timeout
    severity: warning
    match: 'i/o timeout'
    in: message
    where:
      hint: '--write-timeout'
      error: '^write tcp'
    proves: The node finished the request too late to send its answer, and closed the connection.
    proves-not: That the request had no effect.
    also:
      - weaviate/api/client-timeout
    source: weaviate/weaviate adapters/handlers/rest/panics_middleware.go @v1.32.5
    examples:
      match:
        - '{"error":"write tcp 172.21.0.3:8080->172.21.0.4:40100: i/o timeout","hint":"Try --write-timeout=600s","level":"error","method":"POST","msg":"i/o timeout","path":{"Host":"","Path":"/v1/graphql"},"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"read tcp 172.21.0.3:8080->172.21.0.4:40100: i/o timeout","hint":"Try --write-timeout=600s","level":"error","method":"POST","msg":"i/o timeout","path":{"Host":"","Path":"/v1/graphql"},"time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft-net","error":"write tcp 172.21.0.3:8300->172.21.0.4:40100: i/o timeout","level":"error","msg":"failed to flush response","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/client-timeout
    title: A request exceeded the server's time limit
    severity: warning
    match: 'i/o timeout'
    in: message
    where:
      hint: '{hint:rest}'
      path: '^{path:word}$'
    proves: Reading the request or writing the answer took longer than the server allows.
    proves-not: Whether the client or the network is slow.
    check: >-
      Look at the node's CPU and memory with `docker stats --no-stream`. If it is not busy, send smaller requests or
      allow them more time.
    source: weaviate/weaviate adapters/handlers/rest/panics_middleware.go
    examples:
      match:
        - '{"description":"Timeout","hint":"Increase the timeout","level":"error","method":"POST","msg":"i/o timeout","path":"/v1/batch/objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft","error":"dial tcp 172.21.0.4:8300: i/o timeout","level":"error","msg":"failed to heartbeat to","peer":"172.21.0.4:8300","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/collection-limit
    title: The limit of collections or tenants is reached
    severity: error
    match:
      - 'maximum number of collections ({limit:int}) reached'
      - 'USAGE_LIMIT_EXCEEDED'
      - '{kind:word} count limit of {limit:int} reached'
    proves: A configured limit refuses new collections or tenants.
    proves-not: A fault.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/schema/class.go @v1.36.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"cannot create collection: maximum number of collections (100) reached - please consider multi-tenancy","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - 'ERROR POST /v1/schema/Note/tenants: status code: 429, error: {"error":[{"message":"usage limit exceeded: tenants count limit of 10 reached"}]}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/collection-missing
    title: A request names a collection that the node does not know
    severity: error
    match:
      - 'could not find class {collection:word} in schema'
      - 'could not find index for class {collection:word}'
      - 'class "{collection}" not found'
    unless:
      - 'hashtree level'
      - 'hashbeat iteration failed'
    services: [weaviate]
    proves: The node that answered does not have this collection.
    proves-not: Whether it is missing there only, or everywhere.
    also:
      - weaviate/api/request-failed
    check: >-
      Run `logtriage cluster` to see which nodes have the collection. If none has it, correct its name in the client,
      or create it.
    source: weaviate/weaviate adapters/repos/db/batch.go, usecases/schema
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"could not find index for class Docs. It might have been deleted in the meantime","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"class \"Docs\" not found","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"leader not found","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/count-failed
    title: A replica did not return its object count
    severity: info
    match: 'poll object count for count(*) aggregation: {reason:rest}'
    identifies: true
    proves: A count could not be compared with another replica.
    proves-not: That the count is wrong.
    also:
      - weaviate/api/data-port-no-http
    source: weaviate/weaviate adapters/repos/db @v1.39.0
    examples:
      match:
        - '{"host":"172.31.0.3:7105","level":"info","msg":"poll object count for count(*) aggregation: connect: Get \"http://172.31.0.3:7105/replicas/indices/Article/shards/QMWw5VTxQHMd/objects/_count?schema_version=0\": EOF","shard":"QMWw5VTxQHMd","time":"2026-11-23T00:56:04Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/dangling-reference
    title: A property refers to a collection that does not exist
    severity: info
    match: 'because it contains reference to nonexistent class "{collection}"'
    proves: The property is left out of GraphQL.
    proves-not: That data is lost.
    source: weaviate/weaviate adapters/handlers/graphql/local/get/class_builder.go
    examples:
      match:
        - '{"action":"graphql_rebuild","level":"warning","msg":"ignoring ref prop \"author\" on class \"Docs\", because it contains reference to nonexistent class \"Author\"","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/data-port-no-http
    title: The data port of a peer does not speak HTTP
    severity: warning
    match:
      - 'send http request: Get "http://{address}/{}": EOF'
      - 'connect: Get "http://{address}/{}": EOF'
      - 'malformed HTTP response'
    services: [weaviate]
    proves: >-
      The port took the connection and closed it without an answer: another protocol listens there, or
      the process exited.
    proves-not: Which of the two.
    also:
      - weaviate/api/count-failed
      - weaviate/api/node-status-missing
    check: Check that CLUSTER_DATA_BIND_PORT is the gossip port plus one on every node; peers assume that.
    source: weaviate/weaviate recordings data-port-clash@1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"node \"node3\" did not report its status: send http request: Get \"http://192.168.16.3:7104/nodes/status?output=minimal\": EOF","time":"2026-11-23T00:45:44Z"}'
        - '{"host":"172.31.0.3:7105","level":"info","msg":"poll object count for count(*) aggregation: connect: Get \"http://172.31.0.3:7105/replicas/indices/Article/shards/QMWw5VTxQHMd/objects/_count?schema_version=0\": EOF","shard":"QMWw5VTxQHMd","time":"2026-11-23T00:56:04Z"}'
      no-match:
        - '{"level":"warning","msg":"node \"node2\" did not report its status: send http request: Get \"http://172.21.0.3:7947/nodes/status\": dial tcp 172.21.0.3:7947: connect: connection refused","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/deadline
    title: A request timed out
    severity: warning
    match: 'context deadline exceeded'
    where:
      action: '^requests_total$'
    proves: A part of the request did not answer in time.
    proves-not: Which part, beyond the text.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate adapters/handlers/rest/requests_total_metrics.go @v1.32.5
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"failed to execute query: rpc error: code = DeadlineExceeded desc = context deadline exceeded","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"bootstrap: context deadline exceeded","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/deprecated-endpoint
    title: A client uses a deprecated endpoint
    severity: neutral
    match: 'deprecated endpoint: {method:word} {path:word}'
    proves: The client should be updated.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/handlers_objects.go
    examples:
      match:
        - '{"level":"warning","msg":"deprecated endpoint: GET /v1/objects/36ddd591-2dee-4e7e-a3cc-eb86d30a4303","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/dynamic-index-refused
    title: A dynamic index was refused
    severity: error
    match:
      - 'the dynamic index can only be created when async indexing is enabled'
      - 'the dynamic index can only be created under async indexing'
    in: text
    proves: ASYNC_INDEXING is not set on this node.
    proves-not: A fault of the server.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/schema/class.go @v1.35.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"the dynamic index can only be created when async indexing is enabled","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
        - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"the dynamic index can only be created under async indexing environment (ASYNC_INDEXING=true)"}]}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/export-failed
    title: An export failed
    severity: warning
    match:
      - 'snapshot phase failed'
      - 'shard scan failed'
      - 'sibling node failed, canceling local export'
      - 'export reservation timed out, auto-aborting'
      - 'failed to persist failure metadata'
      - 'failed to persist canceled metadata'
    services: [weaviate]
    proves: An export of data was not finished.
    proves-not: That stored data is affected.
    check: Read the reason in the line, and start the operation again once it is resolved.
    source: weaviate/weaviate usecases/export/participant.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"snapshot phase failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"shard scan failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"sibling node failed, canceling local export","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"export reservation timed out, auto-aborting","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to persist failure metadata","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to persist canceled metadata","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/graphql-rebuild-failed
    title: The GraphQL schema could not be created
    severity: error
    match: 'could not (re)build graphql provider'
    proves: GraphQL requests see an old schema or none.
    proves-not: That collections are lost.
    check: >-
      Look in the line for the collection or property that is refused, and check that ENABLE_MODULES has its modules.
    source: weaviate/weaviate adapters/handlers/graphql/local @v1.32.5
    examples:
      match:
        - '{"action":"graphql_rebuild","error":"x","level":"error","msg":"could not (re)build graphql provider","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"graphql_rebuild","level":"debug","msg":"successfully rebuild graphql schema","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/grpc-message-too-large
    title: A gRPC message is larger than allowed
    severity: error
    match: 'received message larger than max ({got:int} vs. {limit:int})'
    services: [weaviate]
    proves: The message was refused.
    proves-not: 'A fault of the server: its limit, or that of the client, can be raised.'
    also:
      - app/grpc-message-too-large
      - weaviate/api/request-failed
    source: weaviate/weaviate google.golang.org/grpc, GRPC_MAX_MESSAGE_SIZE
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"rpc error: code = ResourceExhausted desc = grpc: received message larger than max (209715200 vs. 104858000)","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/grpc-port-busy
    title: The gRPC port is already in use
    severity: error
    match: 'listen tcp {address}: bind: address already in use'
    where:
      action: '^grpc_startup$'
    proves: Something else listens on the gRPC port, and the process exited.
    proves-not: What it is.
    source: weaviate/weaviate adapters/handlers/rest/grpc.go
    examples:
      match:
        - '{"action":"grpc_startup","level":"fatal","msg":"failed to start grpc server: listen tcp :50051: bind: address already in use","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"grpc_startup","error":"listen tcp :50051: bind: address already in use","level":"fatal","msg":"failed to start grpc server","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"grpc_startup","level":"info","msg":"grpc server listening at [::]:50051","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/hybrid-failed
    title: A part of a hybrid search failed
    severity: warning
    match:
      - 'denseSearch failed'
      - 'sparseSearch failed'
    proves: The vector part or the keyword part of a search failed.
    proves-not: 'Why: see the error.'
    check: Run the vector search and the keyword search separately, to see which one fails and why.
    source: weaviate/weaviate usecases/traverser/explorer_hybrid.go
    examples:
      match:
        - '{"action":"hybrid","error":"x","level":"error","msg":"denseSearch failed","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hybrid","error":"x","level":"error","msg":"sparseSearch failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/local-index-not-found
    title: A node does not know a collection that a peer asks it for
    severity: error
    match:
      - 'local index "{collection}" not found'
      - 'tried to browse non-existing index for {collection:word}'
    proves: The asked node does not have the collection in its schema, or has not opened it.
    proves-not: Whether it lacks the schema entry permanently or briefly.
    also:
      - weaviate/api/request-failed
    check: >-
      Run `logtriage cluster` to see which nodes have the collection. If none has it, correct its name in the client,
      or create it.
    source: weaviate/weaviate usecases/sharding/remote_index_incoming.go
    examples:
      match:
        - '{"action":"requests_total","api":"graphql","class_name":"Article","error":"tried to browse non-existing index for Article","level":"error","msg":"unexpected error","query_type":"Aggregate","time":"2026-11-23T00:58:14Z"}'
      no-match:
        - '{"action":"async_replication","class_name":"Docs","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: \"172.21.0.2:7101\": status code: 500, error: hashtree level: class not found \"Docs\"","shard_name":"a","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/node-status-incomplete
    title: The status of a node is incomplete
    severity: info
    match:
      - 'error while getting object count for shard'
      - 'error while getting number of replicas for shard'
      - 'error while getting replication details of collection'
      - 'node status scan of collection'
      - 'no index found for class "{collection}"'
      - 'no resource found for index "{collection}"'
    proves: A part of the node status response is missing.
    proves-not: That data is lost.
    source: weaviate/weaviate adapters/repos/db/nodes.go
    examples:
      match:
        - '{"level":"warning","msg":"error while getting object count for shard","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"error while getting number of replicas for shard","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"error while getting replication details of collection","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"node status scan of collection","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"no index found for class \"docs\"","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"no resource found for index \"docs\"","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/node-status-missing
    title: A peer did not report its status
    severity: warning
    match:
      - 'node "{node}" did not report its status: {reason:rest}'
      - 'node "{node}" did not report its statistics: {reason:rest}'
    versions: '>=1.38.9'
    identifies: true
    proves: The data port of that peer did not give its status for a request.
    proves-not: Whether it is down, starting or listens elsewhere.
    also:
      - weaviate/api/data-port-no-http
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate adapters/repos/db/nodes.go @v1.39.0; recording data-port-clash@1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"node \"node3\" did not report its status: send http request: Get \"http://192.168.16.3:7104/nodes/status?output=minimal\": EOF","time":"2026-11-23T00:45:44Z"}'
        - '{"level":"warning","msg":"node \"node2\" did not report its statistics: send http request: Get \"http://192.168.16.4:7102/nodes/statistics\": EOF","time":"2026-11-23T00:45:44Z"}'
      no-match:
        - '{"action":"requests_total","error":"node: node2: send http request: Get \"http://172.21.0.3:7947/nodes/status\": EOF","level":"error","msg":"unexpected error","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/not-all-classes-local
    title: A node lacks collections that the leader has
    severity: warning
    match:
      - 'not all classes found locally'
      - 'unable to query classes from leader'
    versions: '>=1.27.11'
    proves: The schema of this node is behind that of the leader, or there is no leader.
    proves-not: That it stays so.
    check: Run `logtriage cluster` to see whether there is a leader, and which nodes do not answer.
    source: weaviate/weaviate usecases/schema/get_class.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"not all classes found locally","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"unable to query classes from leader","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/object-expiry-failed
    title: Deleting expired objects failed
    severity: warning
    match:
      - 'ttl deletion on local node failed'
      - 'ttl deletion on remote node failed'
      - 'incoming ttl deletion on remote node failed'
      - 'Checking objectTTL running status failed'
      - 'abort ttl deletion on'
    versions: '>=1.36.0'
    proves: Expired objects still exist; the next run tries again.
    proves-not: That other objects are affected.
    check: The work is tried again by itself. If the line keeps coming, resolve the reason that it gives.
    source: weaviate/weaviate usecases/object_ttl/object_ttl.go @v1.36.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"ttl deletion on local node failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"ttl deletion on remote node failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"incoming ttl deletion on remote node failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"Checking objectTTL running status failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"abort ttl deletion on","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/operational-mode
    title: Requests are refused by the operational mode
    severity: warning
    match: 'mode is enabled temporally at the config level'
    proves: OPERATIONAL_MODE, or an override at run time, refuses this kind of request.
    proves-not: A fault.
    also:
      - weaviate/api/request-failed
    fix: >-
      If these requests should be served, change OPERATIONAL_MODE or its runtime override. Ask first who set it, and
      why.
    source: weaviate/weaviate usecases/config/operational_mode.go @v1.35.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"read-only mode is enabled temporally at the config level: OPERATIONAL_MODE=ReadOnly","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/peer-data-port-unreachable
    title: The data port of a peer does not answer
    severity: warning
    match:
      - 'node: {node}: send http request: {}: dial tcp {address}: {reason:rest}'
      - 'connect: Post "http://{address}/{}connection refused'
      - 'connect: Get "http://{address}/{}connection refused'
    services: [weaviate]
    proves: A request to the data port of that peer failed at this moment.
    proves-not: Whether the peer is down, still starting, or listens elsewhere.
    also:
      - weaviate/api/request-failed
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: recordings quorum-lost@1.32.5, one-node-down-cl-all@1.39.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"","error":"node: node3: send http request: Get \"http://127.0.0.1:7105/nodes/status?output=minimal\": dial tcp 127.0.0.1:7105: connect: connection refused","level":"error","msg":"unexpected error","query_type":"nodes","time":"2026-11-23T00:17:44Z"}'
      no-match:
        - '{"action":"requests_total","error":"failed to execute query: leader not found","level":"error","msg":"unexpected error","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/request-cancelled
    title: A client cancelled its request
    severity: neutral
    match: 'unexpected error'
    where:
      action: '^requests_total$'
      error: 'context canceled$'
    proves: The client or a proxy closed the request before it was done.
    proves-not: 'A fault of the server: the client may have waited too short or long enough.'
    source: recording healthy-beside-broken-database@1.39.0 and others
    examples:
      match:
        - '{"action":"requests_total","api":"graphql","class_name":"","error":"context canceled","level":"error","msg":"unexpected error","query_type":"","time":"2026-11-23T00:56:24Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","error":"failed to execute query: leader not found","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/request-failed
    title: A request failed with a server error
    severity: warning
    match: 'unexpected error'
    where:
      action: '^requests_total$'
      query_type: '{type:word}'
      error: '{reason:rest}'
    unless: '"error":"context canceled"'
    proves: A client got an error of the class 5xx; the error says why.
    proves-not: That the service is down for others.
    also:
      - weaviate/api/peer-data-port-unreachable
    check: Read the reason in the line, and the node's log at the same time.
    source: weaviate/weaviate adapters/handlers/rest/requests_total_metrics.go @v1.32.5
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"","error":"node: node3: send http request: Get \"http://127.0.0.1:7105/nodes/status?output=minimal\": dial tcp 127.0.0.1:7105: connect: connection refused","level":"error","msg":"unexpected error","query_type":"nodes","time":"2026-11-23T00:17:44Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","error":"context canceled","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/request-without-leader
    title: A request failed because there is no RAFT leader
    severity: error
    match: 'leader not found'
    where:
      action: '^requests_total$'
    proves: The request needed the schema of the leader, and there was none.
    proves-not: How long that lasted.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate cluster/types/errs.go; recording quorum-lost@1.32.5
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Article","error":"failed to execute query: leader not found","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-11-23T00:43:34Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"context canceled","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/schema-read-no-leader
    title: The schema could not be read because there is no RAFT leader
    severity: error
    match: 'could not read schema with strong consistency'
    proves: There was no leader. Versions before 1.37 return status 403 for this, but it is not a permission problem.
    proves-not: How long that lasted.
    also:
      - weaviate/api/request-without-leader
      - weaviate/api/request-failed
    check: Run `logtriage cluster` to see whether there is a leader, and which nodes do not answer.
    source: weaviate/weaviate adapters/handlers/rest/handlers_schema.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"could not read schema with strong consistency: failed to execute query: leader not found","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"leader not found","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/search-limit
    title: Search results were truncated at the limit
    severity: info
    match:
      - 'maximum search limit of {limit:int} results has been reached'
      - 'exceeds configured QUERY_MAXIMUM_RESULTS'
    proves: There were more results than QUERY_MAXIMUM_RESULTS allows.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/vector/flat/index.go
    examples:
      match:
        - '{"action":"unlimited_vector_search","level":"warning","msg":"maximum search limit of 10000 results has been reached","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/search-timed-out
    title: A keyword search gave partial results
    severity: warning
    match: 'search timed out, returning partial results'
    proves: The search ran out of time and answered with what it had.
    proves-not: That data is missing.
    check: >-
      Look at the node's CPU and memory with `docker stats --no-stream`. If it is not busy, send smaller requests or
      allow them more time.
    source: weaviate/weaviate adapters/repos/db/lsmkv/search_segment.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"DoBlockMaxWandWithSegmentFilters: search timed out, returning partial results","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/slow-query
    title: A query took longer than the limit
    severity: warning
    match:
      - '"collection":"{slowCollection}"{}Slow query detected ({time})'
      - 'Slow query detected ({time}){} collection={slowCollection:word}'
      - 'Slow query detected ({time})'
    in: text
    proves: This query was slow.
    proves-not: Why.
    check: >-
      Look at the node's CPU and memory with `docker stats --no-stream`. If it is not busy, send smaller requests or
      allow them more time.
    source: weaviate/weaviate adapters/repos/db/helpers/slow_queries.go
    examples:
      match:
        - '{"collection":"Docs","level":"warning","msg":"Slow query detected (5.2s)","shard":"a","time":"2026-01-02T03:04:05Z","took":5200000000}'
      no-match:
        - '{"level":"info","msg":"Sampled query (1.2s)","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/stream-cut
    title: A batch stream was closed at shutdown
    severity: info
    match: 'grace period expired, closing recv stream'
    versions: '>=1.34.0'
    proves: A client kept its stream open while the node stopped.
    proves-not: 'That objects are lost: the client is told.'
    source: weaviate/weaviate adapters/handlers/grpc/v1/batch/stream.go @v1.36.0
    examples:
      match:
        - '{"level":"warning","msg":"grace period expired, closing recv stream","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/stream-failed
    title: A gRPC batch stream broke
    severity: info
    match:
      - 'failed to receive batch stream request'
      - 'failed to send acks message'
      - 'failed to send backoff message'
      - 'failed to send final results message'
      - 'failed to send out of memory message'
      - 'failed to send results message'
      - 'failed to send shutdown triggered message'
      - 'failed to send started message'
      - 'receive error, closing stream'
      - 'context cancelled, closing stream'
      - 'timed out sending a worker report to the reporting queue'
      - 'failed to send report to reporting queue'
    versions: '>=1.34.0'
    proves: The client or a proxy closed the stream, or the node stopped.
    proves-not: 'That objects are lost: the client is told what was stored.'
    source: weaviate/weaviate adapters/handlers/grpc/v1/batch/stream.go @v1.36.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to receive batch stream request","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send acks message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send backoff message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send final results message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send out of memory message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send results message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send shutdown triggered message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send started message","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"receive error, closing stream","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"context cancelled, closing stream","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"timed out sending a worker report to the reporting queue","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to send report to reporting queue","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/usage-report-failed
    title: The usage report could not be written
    severity: info
    match:
      - 'Failed to collect and upload usage data'
      - 'failed to load pre-calculated usage data for shard'
      - 'permission verification failed after bucket change'
    proves: A report of the usage module is missing.
    proves-not: That data is affected.
    source: weaviate/weaviate usecases/modulecomponents/usage/base_module.go @v1.36.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"Failed to collect and upload usage data","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to load pre-calculated usage data for shard","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"permission verification failed after bucket change","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/api/vector-length
    title: A vector has the wrong length for its collection
    severity: error
    match:
      - 'new node has a vector with length {got:int}. Existing nodes have vectors with length {want:int}'
      - 'vector lengths don''t match: {got:int} vs {want:int}'
      - '{want:int} vs {got:int}: vector lengths don'
    proves: A client sent a vector of a different length than those stored, and it was refused.
    proves-not: A fault of the server.
    also:
      - weaviate/replication/conflict
    source: recording dimension-mismatch@1.32.5
    examples:
      match:
        - '{"class":"Article","level":"error","msg":"conflict \"store object in LSM store: Validate vector index for 5e604951-1fa8-470e-8159-2b8dfdcd42a2: new node has a vector with length 16. Existing nodes have vectors with length 8: vector dimensions do not match the index dimensions\": \u003cnil\u003e","op":"put","shard":"mnCq8laKgqNQ","time":"2026-11-23T00:16:15Z","uuid":"5e604951-1fa8-470e-8159-2b8dfdcd42a2"}'
        - 'ERROR search failed: knn search: distance between entrypoint and query node: 384 vs 768: vector lengths don''t match'
      no-match:
        - '{"level":"error","msg":"task failed due to wrong dimensions, discarding","time":"2026-01-02T03:04:05Z"}'
