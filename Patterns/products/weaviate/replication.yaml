product: weaviate
rules:
  - id: weaviate/replication/async-disabled
    title: Asynchronous replication is off for a shard
    severity: neutral
    match: 'async replication disabled on shard "{shard}"'
    versions: '>=1.26.0'
    identifies: true
    proves: This node holds the shard, its collection has a replication factor above 1, and no background repair runs for it.
    proves-not: 'A fault or a split cluster: it is the default up to version 1.37.'
    source: weaviate/weaviate adapters/repos/db/shard_init_lsm.go @v1.27.0; every healthy recording up to 1.32.5
    examples:
      match:
        - '{"level":"info","msg":"async replication disabled on shard \"passages_8w3lo2J1TAYY\"","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:09Z" level=info msg="async replication disabled on shard \"passages_0f0zdx2526mI\""'
      no-match:
        - '{"action":"async_replication","level":"info","msg":"hashtree successfully initialized","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/async-panic
    title: A step of asynchronous replication crashed
    severity: error
    match:
      - 'recovered from panic in async replication worker'
      - 'recovered panic in propagateObjects worker'
      - 'recovered from panic in root pre-filter'
    versions: '>=1.36.0'
    proves: One comparison was lost; the next one runs as planned.
    proves-not: That the replicas differ.
    check: >-
      If the line comes again, look for it in the release notes of newer patch versions, or report it to Weaviate with
      its stack trace.
    source: weaviate/weaviate adapters/repos/db/async_replication_scheduler.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"recovered from panic in async replication worker","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"recovered panic in propagateObjects worker","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"recovered from panic in root pre-filter","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/async-stop-late
    title: Asynchronous replication did not stop in time
    severity: neutral
    match:
      - 'async replication worker did not stop within deadline'
      - 'async replication drain completed after deadline'
    proves: The node stopped while it compared replicas.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"async replication worker did not stop within deadline","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"async replication drain completed after deadline","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/conflict
    title: A replica refused a write
    severity: warning
    match: '^conflict "{reason}": <nil>'
    in: message
    where:
      op: '^{operation:word}$'
      shard: '^{shard:word}$'
    identifies: true
    proves: The replica could not do the write for the reason in the text.
    proves-not: 'That the whole request failed: other replicas may have been enough.'
    also:
      - weaviate/api/vector-length
    check: Read the reason in the line, and the node's log at the same time.
    source: weaviate/weaviate usecases/replica/errors/errors.go; recording disk-full@1.32.5
    examples:
      match:
        - '{"class":"Article","level":"error","msg":"conflict \"store object in LSM store: Validate vector index for 5e604951-1fa8-470e-8159-2b8dfdcd42a2: new node has a vector with length 16. Existing nodes have vectors with length 8: vector dimensions do not match the index dimensions\": \u003cnil\u003e","op":"put","shard":"mnCq8laKgqNQ","time":"2026-11-23T00:16:15Z","uuid":"5e604951-1fa8-470e-8159-2b8dfdcd42a2"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": connect: Post \"http://172.21.0.3:7947/x\": EOF","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/consistency-check-failed
    title: Search results could not be compared between replicas
    severity: warning
    match: 'failed to check consistency of search results: {reason:rest}'
    proves: A search at a higher consistency level could not ask another replica.
    proves-not: That the results are wrong.
    check: Run `logtriage cluster` to see which replicas do not answer. Repeat the request when they do.
    source: weaviate/weaviate adapters/repos/db/index.go
    examples:
      match:
        - '{"action":"object_vector_search","level":"error","msg":"failed to check consistency of search results: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/consistency-not-reached
    title: A request could not reach its consistency level
    severity: error
    match: 'cannot achieve consistency level "{level}"'
    unless: ['deleted on another replica', 'source object changed during repair']
    proves: Not enough replicas answered for this consistency level, and the request failed.
    proves-not: 'Why: the lines of the same moment name the peer.'
    also:
      - weaviate/api/request-failed
    check: Run `logtriage cluster` to see which replicas do not answer. Repeat the request when they do.
    source: weaviate/weaviate usecases/replica/errors/errors.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"cannot achieve consistency level \"ALL\": read error","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"broadcast: cannot reach enough replicas","op":"put","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"cannot achieve consistency level \"ALL\": read repair error: conflict: object has been deleted on another replica","level":"error","msg":"unexpected error","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/delete-conflict
    title: A read met an object that another replica has deleted
    severity: warning
    match: 'read repair error: conflict: object has been deleted on another replica'
    proves: The replicas answered, and one has missed a delete or a later write, or has another time for the same delete.
    proves-not: That the cluster is split, or that data is lost.
    also:
      - weaviate/replication/repair-failed
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/replica/errors/errors.go
    examples:
      match:
        - '{"error":"cannot achieve consistency level \"QUORUM\": read repair error: conflict: object has been deleted on another replica","level":"error","msg":"unexpected error","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"cannot achieve consistency level \"ALL\": read error","level":"error","msg":"unexpected error","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/delete-conflict-in-collection
    title: The replicas of a collection disagree about a delete
    severity: info
    match: 'conflict: object has been deleted on another replica'
    where:
      class: '^{collection:word}$'
    captures: [collection]
    proves: One replica has missed a delete or a later write, or has another time for the same delete.
    proves-not: That data is lost.
    also:
      - weaviate/replication/repair-failed
    source: live servers, 1.32.5
    examples:
      match:
        - '{"class":"Article","level":"error","msg":"conflict: object has been deleted on another replica","op":"repair_one","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"class":"Article","level":"error","msg":"source object changed during repair","op":"repair_one","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/digest-odd
    title: Asynchronous replication found an unusable entry
    severity: warning
    match:
      - 'async replication: skipping local digest'
      - 'async replication: skipping stale digest'
      - 'async replication: target returned a digest not present'
    proves: Single objects were left out of a comparison.
    proves-not: That they are lost.
    check: Run `logtriage cluster` to compare the shards and object counts of the nodes.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"async replication: skipping local digest","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"async replication: skipping stale digest","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"async replication: target returned a digest not present","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/factor-above-maximum
    title: A replication factor is above the configured maximum
    severity: error
    match: 'setup caps replication at {maximum:int}: got {got:int}'
    versions: '>=1.37.4'
    in: text
    proves: REPLICATION_MAXIMUM_FACTOR is lower than the factor that was asked for.
    proves-not: A fault of the server.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/replica/config.go @v1.38.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"invalid replication factor: setup caps replication at 3: got 5","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/factor-above-nodes
    title: A collection asks for more replicas than there are nodes
    severity: error
    match:
      - 'could not find enough weaviate nodes for replication: {have:int} available, {want:int} requested'
      - 'not enough storage replicas: found {have:int} want {want:int}'
      - 'not enough replicas: found {have:int} want {want:int}'
    in: text
    proves: 'The request was refused. The line gives the number of visible nodes and of requested replicas.'
    proves-not: Whether a node is missing or the factor is too high.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/sharding/state.go @v1.32.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"init sharding state: could not find enough weaviate nodes for replication: 1 available, 3 requested","level":"error","msg":"unexpected error","query_type":"schema","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"broadcast: cannot reach enough replicas","op":"put","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/factor-below-minimum
    title: A replication factor is below the configured minimum
    severity: error
    match: 'setup requires a minimum replication factor of {minimum:int}: got {got:int}'
    in: text
    proves: REPLICATION_MINIMUM_FACTOR is higher than the factor that was asked for.
    proves-not: A fault of the server.
    also:
      - weaviate/api/request-failed
    source: weaviate/weaviate usecases/replica/config.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"invalid replication factor: setup requires a minimum replication factor of 3: got 1","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/factor-cannot-grow
    title: A higher replication factor was refused
    severity: error
    match: 'to increase replication factor to {want:int} for class "{collection}"'
    proves: Replicas must be added to the shards before the factor is raised.
    proves-not: A fault of the server.
    also:
      - weaviate/api/request-failed
    fix: Copy replicas of the collection's shards to other nodes first, then raise the factor.
    source: weaviate/weaviate usecases/schema/class.go @v1.35.0
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"not enough replicas in shard \"a\" to increase replication factor to 3 for class \"Docs\"","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/factor-inconsistent
    title: The shards of a collection have different numbers of replicas
    severity: warning
    match: 'inconsistent replication factors across shards'
    proves: The placement of the collection is not even.
    proves-not: That data is lost.
    check: Run `logtriage cluster` to compare the shards and object counts of the nodes.
    source: weaviate/weaviate usecases/sharding/state.go @v1.32.5
    examples:
      match:
        - '{"level":"error","msg":"inconsistent replication factors across shards","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashbeat-class-missing
    title: A peer does not know a collection that it should hold
    severity: warning
    match: 'hashbeat iteration failed: {}class not found "{collection}"'
    versions: '>=1.26.0'
    proves: The node that was asked does not have this collection in its schema at this moment.
    proves-not: A lasting fault, when it is seen once after the collection was made.
    also:
      - weaviate/replication/hashbeat-failed
    source: recording full-seed-with-app@1.39.0
    examples:
      match:
        - '{"action":"async_replication","class_name":"ELYSIA_CONFIG__","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: \"192.168.0.3:7103\": status code: 500, error: hashtree level: class not found \"ELYSIA_CONFIG__\"\n","shard_name":"figCKpG1wMqd","time":"2026-11-23T00:56:15Z"}'
      no-match:
        - '{"action":"async_replication","class_name":"Docs","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: \"172.21.0.2:7101\": status code: 503, error: 503 Node not ready","shard_name":"a","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashbeat-done
    title: Two replicas of a shard were compared
    severity: info
    match: 'hashbeat iteration successfully completed'
    identifies: true
    ends:
      - weaviate/replication/hashbeat-failed
      - weaviate/replication/hashbeat-class-missing
      - weaviate/replication/hashbeat-owner-unknown
      - weaviate/replication/hashtree-failed
    proves: Asynchronous replication compared this shard with another replica; the counts tell what it copied.
    proves-not: That all replicas are equal now.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.32.5
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","diff_calculation_took":"15.134627ms","level":"info","local_objects":0,"msg":"hashbeat iteration successfully completed","object_progation_took":"1.553644ms","objects_propagated":0,"remote_objects":0,"shard_name":"7ZZwetUnJ2B4","target_node_name":"node2","time":"2026-11-23T00:59:49Z"}'
      no-match:
        - '{"class_name":"Docs","level":"warning","msg":"hashbeat iteration failed: x","shard_name":"a","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashbeat-failed
    title: Comparing two replicas of a shard failed
    severity: warning
    match: 'hashbeat iteration failed: {reason:rest}'
    where:
      class_name: '^{collection:word}$'
      shard_name: '^{shard:word}$'
    versions: '>=1.26.0'
    identifies: true
    proves: Asynchronous replication could not compare this shard with another replica this time.
    proves-not: That the replicas differ.
    also:
      - weaviate/replication/peer-timeout
    check: The work is tried again by itself. If the line keeps coming, resolve the reason that it gives.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.32.5
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","level":"warning","msg":"hashbeat iteration failed: collecting differences: \"192.168.112.4:7105\": connect: Post \"http://192.168.112.4:7105/replicas/indices/Article/shards/i4l984ZL7CuX/objects/hashtree/0?schema_version=0\": context deadline exceeded","shard_name":"i4l984ZL7CuX","time":"2026-11-23T00:59:46Z"}'
      no-match:
        - '{"action":"async_replication","level":"info","msg":"hashbeat iteration successfully completed","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashbeat-owner-unknown
    title: Asynchronous replication does not know the address of a replica
    severity: info
    match: 'hashbeat iteration failed: {}could not resolve hostname for local node "{node}"'
    proves: The owner of the replica was not in gossip at this moment.
    proves-not: 'That it is gone: at a start this happens once.'
    also:
      - weaviate/replication/hashbeat-failed
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.39.0; recording rolling-restart@1.39.0
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: could not resolve hostname for local node \"node3\": class \"Article\" shard \"XOmPk4wlPwvX\"","shard_name":"XOmPk4wlPwvX","time":"2026-11-23T00:47:24Z"}'
      no-match:
        - '{"class_name":"Docs","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: x","shard_name":"a","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashtree-cache-unusable
    title: The stored hash tree of a shard could not be used
    severity: info
    match:
      - 'store hashtree failed'
      - 'hashtree rebuild: {reason:rest}'
      - 'hashtree dump timed out'
      - 'cached hashtree height mismatch'
      - 'deserializing hashtree file'
      - 'opening hashtree file'
      - 'reading hashtree file'
      - 'deleting older hashtree file'
    proves: The tree is rebuilt from the objects.
    proves-not: That the replicas differ.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"store hashtree failed","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"hashtree rebuild: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"hashtree dump timed out","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"cached hashtree height mismatch","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"deserializing hashtree file","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"opening hashtree file","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"reading hashtree file","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"deleting older hashtree file","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashtree-failed
    title: The hash tree of a shard could not be created
    severity: error
    match: 'hashtree initialization attempt {attempt:int} failure: {reason:rest}'
    proves: Asynchronous replication does not run for this shard.
    proves-not: That the replicas differ.
    check: Run `logtriage cluster` to compare the shards and object counts of the nodes.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.32.5
    examples:
      match:
        - '{"level":"error","msg":"hashtree initialization attempt 3 failure: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"async_replication","level":"info","msg":"hashtree successfully initialized","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashtree-ready
    title: The hash tree of a shard is ready
    severity: neutral
    match:
      - 'hashtree successfully initialized'
      - 'hashtree initialization in progress'
      - 'hashbeater started'
      - 'hashbeater stopped'
      - 'updating async replication stats'
    where:
      level:
        - 'info'
        - 'debug'
    versions: '>=1.26.0'
    proves: Asynchronous replication works, or starts to, for this shard.
    proves-not: That the replicas are equal.
    also:
      - weaviate/replication/hashtree-started
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.32.5
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","level":"info","msg":"hashtree successfully initialized","object_count":0,"shard_name":"i4l984ZL7CuX","time":"2026-11-23T00:59:33Z","took":"203.232µs"}'
        - '{"action":"async_replication","class_name":"Article","level":"info","msg":"hashbeater started...","shard_name":"i4l984ZL7CuX","time":"2026-11-23T00:59:33Z"}'
        - '{"action":"async_replication","class_name":"Article","level":"info","msg":"hashbeater stopped","shard_name":"7ZZwetUnJ2B4","time":"2026-11-23T00:59:35Z"}'
        - '{"diff_calculation_took":"37.161296ms","level":"info","local_objects":7,"msg":"updating async replication stats","object_progation_took":"8.94744ms","objects_propagated":0,"remote_objects":0,"source_shard":"i4l984ZL7CuX","start_diff_time_unix_millis":1795395587889,"target_node":"node3","target_shard":"i4l984ZL7CuX","time":"2026-11-23T00:59:47Z"}'
      no-match:
        - '{"level":"error","msg":"hashtree initialization attempt 1 failure: x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/hashtree-started
    title: The hash tree of a shard is ready again
    severity: info
    match: 'hashtree successfully initialized'
    where:
      level: 'info'
    versions: '>=1.26.0'
    ends:
      - weaviate/replication/hashtree-failed
    proves: Asynchronous replication works for this shard.
    proves-not: That the replicas are equal.
    also:
      - weaviate/replication/hashtree-ready
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.32.5
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","level":"info","msg":"hashtree successfully initialized","object_count":0,"shard_name":"i4l984ZL7CuX","time":"2026-11-23T00:59:33Z","took":"203.232µs"}'
      no-match:
        - '{"level":"error","msg":"hashtree initialization attempt 1 failure: x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/movement-engine-stopped
    title: The replica movement engine stopped after an error
    severity: error
    match:
      - 'stopping consumer after failure'
      - 'stopping producer after failure'
      - 'stopping replication engine consumer after failure'
    versions: '>=1.31.0'
    proves: No replica is moved from or to this node until it restarts.
    proves-not: That data is affected.
    check: >-
      Read the reason in the line. Replicas move again after a restart of this node; run `logtriage cluster` first to
      see that the others are ready.
    source: weaviate/weaviate cluster/replication/shard_replication_engine.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"stopping consumer after failure","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"stopping producer after failure","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"stopping replication engine consumer after failure","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/movement-engine
    title: The replica movement engine starts or stops
    severity: neutral
    match:
      - 'starting replication engine'
      - 'starting replication operation consumer'
      - 'Metadata FSM reported caught up, starting replication engine'
      - 'replication engine cancel request'
      - 'replication engine consumer stopped'
      - 'replication engine producer'
      - 'closing replication engine'
      - 'worker context canceled, shutting down consumer'
    where:
      level: 'info'
    versions: '>=1.31.0'
    identifies: true
    proves: The replica movement engine was started or stopped with the node.
    proves-not: That any replica is moved.
    source: weaviate/weaviate cluster/replication @v1.32.5
    examples:
      match:
        - '{"level":"info","msg":"Metadata FSM reported caught up, starting replication engine","time":"2026-11-23T00:25:47Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","level":"info","max_workers":10,"msg":"starting replication operation consumer","node":"node1","op_timeout":86400000000000,"time":"2026-11-23T00:25:47Z"}'
        - '{"action":"replication_engine","engine":{},"level":"info","msg":"replication engine cancel request, shutting down","node":"node2","time":"2026-11-23T00:27:43Z"}'
        - '{"action":"replication_engine","consumer":{},"level":"info","msg":"replication engine consumer stopped","node":"node2","time":"2026-11-23T00:27:43Z"}'
      no-match:
        - '{"error":"x","level":"error","msg":"replication engine failed to start after FSM caught up","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/movement-failed
    title: Copying or moving a replica failed
    severity: error
    match:
      - 'replication operation failed'
      - 'replication operation timed out'
      - 'failure while copying replica shard'
      - 'failed to download files'
      - 'failed to get files metadata'
      - 'failure while adding replica to shard'
      - 'failure while deleting replica from shard'
      - 'failure while loading shard'
      - 'failure while waiting for async replication to complete'
    versions: '>=1.31.0'
    services: [weaviate]
    proves: The copy was not finished; the source still holds the data.
    proves-not: 'Why: see the error.'
    also:
      - weaviate/replication/movement-step-failed
    check: >-
      Read the reason in the line, and check that both nodes run and that the target has room. Keep the source replica
      until a copy has finished.
    source: weaviate/weaviate cluster/replication/consumer.go @v1.32.5
    examples:
      match:
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"replication operation failed","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"replication operation timed out","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failure while copying replica shard","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failed to download files","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failed to get files metadata","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failure while adding replica to shard","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failure while deleting replica from shard","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failure while loading shard","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"replication_engine","component":"replication_consumer","error":"x","level":"error","msg":"failure while waiting for async replication to complete","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"replication_engine","level":"info","msg":"starting replication engine","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/movement-requested
    title: A replica copy or move was requested
    severity: info
    match: 'replicate operation registered'
    versions: '>=1.31.0'
    proves: Somebody asked for a copy or move of this shard.
    proves-not: That it was done.
    source: weaviate/weaviate adapters/handlers/rest/replication/handlers_replicate.go @v1.32.5
    examples:
      match:
        - '{"action":"replication_engine","collection":"Docs","level":"info","msg":"replicate operation registered","shard":"a","sourceNode":"node1","targetNode":"node2","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/movement-retried
    title: A step of moving a replica is retried
    severity: info
    match:
      - 'errored when getting async replication status'
      - 'state transition handler failed'
      - 'in-flight write drain not complete, retrying before reporting'
      - 'failed to release replica snapshot'
      - 'ReleaseReplicaSnapshot failed'
      - 'StopChangeCapture failed'
    versions: '>=1.31.0'
    proves: The copy continues.
    proves-not: A fault.
    source: weaviate/weaviate cluster/replication/consumer.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"errored when getting async replication status","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"state transition handler failed","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"in-flight write drain not complete, retrying before reporting","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to release replica snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"ReleaseReplicaSnapshot failed","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"StopChangeCapture failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/movement-step-failed
    title: A step of moving a replica failed
    severity: error
    match:
      - 'failure while {step:rest}'
      - 'failure waiting for {step:rest}'
      - 'failed to register error for replication operation'
      - 'failed to update replica status to'
      - 'error while processing replication operation, shutting down'
      - 'error while checking status of replication op'
    where:
      level: 'error'
    versions: '>=1.31.0'
    services: [weaviate]
    proves: The copy was not finished; the source still holds the data.
    proves-not: 'Why: see the error.'
    check: >-
      Read the reason in the line, and check that both nodes run and that the target has room. Keep the source replica
      until a copy has finished.
    source: weaviate/weaviate cluster/replication/consumer.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failure while unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failure waiting for unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to register error for replication operation","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to update replica status to","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error while processing replication operation, shutting down","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error while checking status of replication op","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/not-enough-replicas
    title: A write did not reach enough replicas
    severity: error
    match: 'cannot reach enough replicas'
    proves: Fewer replicas confirmed the write than its consistency level asks for, and the write failed.
    proves-not: 'Why: the lines of the same moment name the peer.'
    check: Run `logtriage cluster` to see which replicas do not answer. Repeat the request when they do.
    source: weaviate/weaviate usecases/replica/errors/errors.go; recording disk-threshold-crossed@1.32.5
    examples:
      match:
        - '{"class":"Article","level":"error","msg":"broadcast: cannot reach enough replicas","op":"put","shard":"NcB3u7szYl84","time":"2026-11-23T01:18:12Z","uuid":"5df09b1e-5caf-4e0c-b0b4-f4074074d1f1"}'
      no-match:
        - '{"active":2,"level":"error","msg":"abort","op":"broadcast","time":"2026-01-02T03:04:05Z","total":3}'

  - id: weaviate/replication/only-replica-unreachable
    title: The only replica of a shard is out of reach
    severity: error
    match: 'required 1 replicas, got 0: shard {}: 0 of 1 replicas reachable'
    in: text
    proves: The request failed, because the node that holds this shard does not answer.
    proves-not: Whether that node is down, renamed or removed.
    also:
      - weaviate/replication/not-enough-replicas
      - weaviate/api/request-failed
    source: a live cluster, 1.41.3
    examples:
      match:
        - '{"action":"requests_total","api":"graphql","class_name":"Product","error":"cannot reach enough replicas: required 1 replicas, got 0: shard \"EFxGgiDSBzX5\": 0 of 1 replicas reachable","level":"error","msg":"unexpected error","query_type":"Aggregate","time":"2027-01-09T20:54:31Z"}'
      no-match:
        - '{"error":"cannot reach enough replicas: required 2 replicas, got 1: shard \"a\": 1 of 3 replicas reachable","level":"error","msg":"unexpected error","time":"2027-01-09T20:54:31Z"}'

  - id: weaviate/replication/owner-unknown
    title: The owner of a replica is not a known node
    severity: error
    match:
      - 'unresolved node name'
      - 'resolve node name "{node}" to host'
      - 'cannot resolve node name: {node:word}'
      - 'unable to resolve node name'
      - 'could not resolve hostname for local node "{node}"'
      - 'no replicas found for class {collection:word} shard {shard:word}'
      - 'no read replica found'
      - 'no write replica found'
      - 'replica found : class "{collection}" shard "{shard}"'
    unless: 'hashbeat iteration failed'
    proves: The schema places a replica on a node that gossip does not know under this name now.
    proves-not: Whether the node is unavailable or was renamed.
    also:
      - weaviate/api/request-failed
    check: Check that the named member runs, and still has the CLUSTER_HOSTNAME under which it joined.
    source: weaviate/weaviate usecases/replica/resolver.go @v1.30.0, usecases/sharding/remote_index.go
    examples:
      match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"consistency level (3) \u003e available replicas(2): unresolved node name :[node3]","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"broadcast: cannot reach enough replicas","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/paused-by-maintenance
    title: Asynchronous replication is paused in maintenance mode
    severity: info
    match: 'skipping async replication in maintenance mode'
    proves: The node is named in MAINTENANCE_NODES.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/shard_async_replication.go @v1.32.5
    examples:
      match:
        - '{"level":"info","msg":"skipping async replication in maintenance mode","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-connection-reset
    title: A replica closed the connection in the middle of a request
    severity: warning
    match:
      - '"{peer}": connect: {}connection reset by peer'
      - '"{peer}": connect: {}EOF'
    proves: The process at this address ended or was restarted while it worked.
    proves-not: Why it ended.
    also:
      - weaviate/replication/peer-error
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate recording oom-killed@1.32.5
    examples:
      match:
        - '{"level":"error","msg":"\"172.30.0.3:7105\": connect: Post \"http://172.30.0.3:7105/replicas/indices/Article/shards/qQgF25ZvNuhz/objects?request_id=node1-64-1a205be2faa-e\u0026schema_version=3\": write tcp 172.30.0.2:50732-\u003e172.30.0.3:7105: write: connection reset by peer","op":"broadcast","time":"2026-11-23T00:11:27Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": connect: Post \"http://172.21.0.3:7947/x\": context deadline exceeded","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-error
    title: A replica did not take part in a request
    severity: warning
    match:
      - '^"{peer}": connect: {reason:rest}'
      - '^"{peer}": status code: {reason:rest}'
      - '^"{peer}": precondition failed {reason:rest}'
      - '^"{peer}": read only {reason:rest}'
    in: message
    where:
      op: '^{operation:word}$'
    identifies: true
    proves: The replica at this address answered with this error, or not at all.
    proves-not: 'That the request failed: other replicas may have been enough.'
    also:
      - weaviate/replication/peer-connection-reset
      - weaviate/replication/precondition-failed
      - weaviate/shard/write-refused-read-only
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate usecases/replica/coordinator.go @v1.32.5; recording oom-killed@1.32.5
    examples:
      match:
        - '{"level":"error","msg":"\"172.30.0.3:7105\": connect: Post \"http://172.30.0.3:7105/replicas/indices/Article/shards/qQgF25ZvNuhz/objects?request_id=node1-64-1a205be2faa-e\u0026schema_version=3\": write tcp 172.30.0.2:50732-\u003e172.30.0.3:7105: write: connection reset by peer","op":"broadcast","time":"2026-11-23T00:11:27Z"}'
        - '{"level":"warning","msg":"\"192.168.0.3:7103\": precondition failed \"waiting for schema version 4: deadline exceeded for waiting for update: version got=0  want=4\"","op":"broadcast","time":"2026-11-23T00:56:25Z"}'
        - '{"level":"error","msg":"\"192.168.208.3:7103\": read only \"GkLM84dasszW\": \u003cnil\u003e","op":"broadcast","time":"2026-11-23T01:17:29Z"}'
      no-match:
        - '{"active":2,"level":"error","msg":"abort","op":"broadcast","time":"2026-01-02T03:04:05Z","total":3}'

  - id: weaviate/replication/peer-in-maintenance
    title: A replica is in maintenance mode
    severity: warning
    match:
      - '418 Maintenance mode'
      - 'server is in maintenance mode'
    proves: MAINTENANCE_NODES names the node that was asked, and it refuses data requests.
    proves-not: A fault of the node.
    also:
      - weaviate/replication/peer-error
    fix: When the maintenance is over, take the node out of MAINTENANCE_NODES.
    source: weaviate/weaviate adapters/handlers/rest/clusterapi/indices.go @v1.32.5
    examples:
      match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 418, error: 418 Maintenance mode","op":"broadcast","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 503, error: 503 Node not ready","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-lacks-method
    title: A peer does not support a request sent by this version
    severity: warning
    match:
      - '405 Method not Allowed'
      - '405 method not allowed'
    proves: The peer runs another version, which lacks this internal request.
    proves-not: Harm beyond this request.
    also:
      - weaviate/replication/hashbeat-failed
    fix: Finish the upgrade, so that all nodes run the same version.
    source: weaviate/weaviate recording mixed-versions@1.39.0
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: \"172.31.0.3:7105\": status code: 405, error: 405 Method not Allowed\n","shard_name":"QMWw5VTxQHMd","time":"2026-11-23T00:55:30Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 503, error: 503 Node not ready","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-not-ready
    title: A replica is still starting
    severity: info
    match:
      - '503 Node not ready'
      - 'local index not ready'
    proves: The node that was asked is up, but has not loaded its database yet.
    proves-not: 'A fault: it passes when the node has started.'
    also:
      - weaviate/replication/hashbeat-failed
      - app/gateway-error
    source: weaviate/weaviate adapters/handlers/rest/clusterapi/indices_replicas.go @v1.35.0; recording rolling-restart@1.39.0
    examples:
      match:
        - '{"action":"async_replication","class_name":"ELYSIA_CONFIG__","level":"warning","msg":"hashbeat iteration failed: collecting hashtree differences: \"192.168.96.2:7101\": status code: 503, error: 503 Node not ready\n","shard_name":"axFCpJICbhbB","time":"2026-11-23T00:31:30Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 418, error: 418 Maintenance mode","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-refused
    title: The data port of a replica refused the connection
    severity: warning
    match:
      - '": connect: Post "http://{peer}/{}: connect: connection refused'
      - '": connect: Get "http://{peer}/{}: connect: connection refused'
    where:
      op: '^{operation:word}$'
    proves: Nothing listens on the data port of the replica at this moment.
    proves-not: Whether it is stopped, starting or listens elsewhere.
    also:
      - weaviate/api/peer-data-port-unreachable
      - weaviate/replication/peer-error
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate usecases/replica/coordinator.go @v1.32.5
    examples:
      match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": connect: Post \"http://172.21.0.3:7947/replicas/indices/Docs/shards/a:commit\": dial tcp 172.21.0.3:7947: connect: connection refused","op":"broadcast","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": connect: Post \"http://172.21.0.3:7947/x\": EOF","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-timeout
    title: A replica did not answer in time
    severity: warning
    match:
      - '"{peer}": connect: {}context deadline exceeded'
      - '"{peer}": connect: {}i/o timeout'
    proves: The replica at this address did not answer within the time of the request.
    proves-not: Whether it is busy, starved, stopped or cut off.
    also:
      - weaviate/replication/hashbeat-failed
    source: weaviate/weaviate recordings oom-killed@1.32.5, partition-and-heal@1.32.5
    examples:
      match:
        - '{"action":"async_replication","class_name":"Article","level":"warning","msg":"hashbeat iteration failed: collecting differences: \"192.168.112.4:7105\": connect: Post \"http://192.168.112.4:7105/replicas/indices/Article/shards/i4l984ZL7CuX/objects/hashtree/0?schema_version=0\": context deadline exceeded","shard_name":"i4l984ZL7CuX","time":"2026-11-23T00:59:46Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": connect: Post \"http://172.21.0.3:7947/x\": EOF","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/peer-unauthorized
    title: A peer refused the credentials of this node
    severity: error
    match:
      - 'status code: 401'
      - 'unexpected status code 401'
    services: [weaviate]
    proves: The data ports of the cluster are protected, and CLUSTER_BASIC_AUTH_* differs between the nodes.
    proves-not: Which node has the wrong values.
    also:
      - weaviate/replication/peer-error
    source: weaviate/weaviate adapters/handlers/rest/clusterapi @v1.32.5
    examples:
      match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 401, error: Unauthorized","op":"broadcast","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 503, error: 503 Node not ready","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/precondition-failed
    title: A replica refused a write because it lacks schema changes
    severity: error
    match: '"{peer}": precondition failed "{reason:rest}'
    versions: '>=1.36.0'
    proves: The replica at this address does not have the schema version that the write needs.
    proves-not: 'That it never gets it: a node that is just catching up refuses too.'
    also:
      - weaviate/replication/peer-error
    check: >-
      Read the reason in the line, and run `logtriage cluster` to see whether this node's schema differs from the
      others.
    source: weaviate/weaviate adapters/repos/db/replication.go @v1.36.0; recording full-seed-with-app@1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"\"192.168.0.3:7103\": precondition failed \"waiting for schema version 4: deadline exceeded for waiting for update: version got=0  want=4\"","op":"broadcast","time":"2026-11-23T00:56:25Z"}'
      no-match:
        - '{"level":"warning","msg":"\"172.21.0.2:7101\": connect: Post \"http://172.21.0.2:7101/x\": context deadline exceeded","op":"broadcast","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/repair-failed
    title: A read could not repair a replica
    severity: warning
    match:
      - 'conflict: object has been deleted on another replica'
      - 'source object changed during repair'
    proves: A read met replicas that differ and could not make them equal.
    proves-not: That data is lost.
    check: Run `logtriage cluster` to compare the shards and object counts of the nodes.
    source: weaviate/weaviate usecases/replica/errors/errors.go
    examples:
      match:
        - '{"level":"error","msg":"conflict: object has been deleted on another replica","op":"repair_one","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"source object changed during repair","op":"repair_one","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/replica-not-removed
    title: A replica is still listed after its node left
    severity: warning
    match: 'skipping replica removal after node departure: insufficient nodes to maintain replication factor'
    versions: '>=1.33.16'
    proves: There are fewer nodes than the replication factor now.
    proves-not: That data is lost.
    check: Run `logtriage cluster` to compare the shards and object counts of the nodes.
    source: weaviate/weaviate cluster/raft_cluster_endpoints.go @v1.36.0
    examples:
      match:
        - '{"collection":"Docs","level":"warning","msg":"skipping replica removal after node departure: insufficient nodes to maintain replication factor","removed_node":"node3","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/schema-never-arrives
    title: A node with no schema repeatedly waits for schema changes
    severity: warning
    match: 'wait for update version'
    where:
      got: '^0$'
      want: '^{want:int}$'
    versions: '>=1.25.0'
    rate: {count: 100, within: 60s}
    proves: 'Another node uses schema versions that this node never received: the two do not share a schema.'
    proves-not: Why; a node that has just started empty shows it for a moment.
    also:
      - weaviate/replication/schema-version-wait
    check: >-
      Run `logtriage cluster` to see whether all nodes have the same leader and members. Keep the data of every node
      until you know.
    source: recording abc-text-log-seed@1.27.27; debug level only
    examples:
      match:
        - '{"got":0,"level":"debug","msg":"wait for update version","time":"2026-11-23T00:25:31Z","want":3}'
        - 'time="2026-11-23T01:52:09Z" level=debug msg="wait for update version" got=0 want=3'
      no-match:
        - '{"got":3,"level":"debug","msg":"wait for update version","time":"2026-01-02T03:04:05Z","want":4}'

  - id: weaviate/replication/schema-version-wait
    title: A node waits for a schema change that has not reached it
    severity: info
    match: 'wait for update version'
    where:
      got: '^{got:int}$'
      want: '^{want:int}$'
    versions: '>=1.25.0'
    identifies: true
    proves: Another node uses a schema version that this node does not have.
    proves-not: A fault, when it is seen for a moment only; always got 0 means that this node has no part in the schema of the other.
    also:
      - weaviate/replication/schema-never-arrives
    source: weaviate/weaviate cluster/store.go @v1.27.0; debug level only; recording abc-text-log-seed@1.27.27
    examples:
      match:
        - '{"got":0,"level":"debug","msg":"wait for update version","time":"2026-11-23T00:25:31Z","want":3}'
        - 'time="2026-11-23T01:52:09Z" level=debug msg="wait for update version" got=0 want=3'
      no-match:
        - '{"level":"debug","msg":"Schema catching up: applying log entry: [3/4]","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/search-counts-odd
    title: A search over all replicas got fewer answers than replicas
    severity: warning
    match:
      - '(in full replica search)'
      - 'full replicas search response does not match'
      - 'full replicas search has less results than the count of replicas'
    proves: A replica did not answer a search.
    proves-not: That the result is wrong.
    check: Run `logtriage cluster` to see which replicas do not answer. Repeat the request when they do.
    source: weaviate/weaviate usecases/sharding/remote_index.go
    examples:
      match:
        - '{"level":"warning","msg":"(in full replica search)","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"full replicas search response does not match","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"full replicas search has less results than the count of replicas","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/search-partial
    title: A peer failed in a search of all replicas
    severity: warning
    match: 'errors happened during full replicas search for shard ''{shard}'''
    proves: One replica did not answer; the result comes from others.
    proves-not: That it is wrong.
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate usecases/sharding/remote_index.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"errors happened during full replicas search for shard ''kq3Zp0aB1cDe''","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/write-aborted
    title: A write was aborted because too few replicas took part
    severity: error
    match: '^abort$'
    where:
      op: '^{operation:word}$'
      active: '^{active:int}$'
      total: '^{total:int}$'
    proves: Only a part of the replicas prepared the write, fewer than its consistency level asks for.
    proves-not: 'Why: the lines of the same moment name the peer.'
    check: Run `logtriage cluster` to see which replicas do not answer. Repeat the request when they do.
    source: weaviate/weaviate usecases/replica/coordinator.go @v1.32.5
    examples:
      match:
        - '{"active":2,"level":"error","msg":"abort","op":"broadcast","time":"2026-11-23T01:18:12Z","total":3}'
      no-match:
        - '{"level":"error","msg":"broadcast: cannot reach enough replicas","op":"put","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/replication/write-replicas-unavailable
    title: A write could not find the replicas of a shard
    severity: warning
    match: 'get write replicas location'
    proves: The node could not tell where the replicas are for this write.
    proves-not: 'That data is lost: a write without tenant causes it too.'
    check: Run `logtriage cluster` to see whether there is a leader, and which nodes do not answer.
    source: weaviate/weaviate adapters/repos/db/index.go @v1.36.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"get write replicas location","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
