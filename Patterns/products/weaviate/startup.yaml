product: weaviate
rules:
  - id: weaviate/startup/auth-keys-failed
    title: A node could not set up its API keys and exited
    severity: error
    match: 'apikey client could not start up'
    where:
      action:
        - '^api_keys_init$'
        - '^oidc_init$'
    identifies: true
    proves: The process exited while it set up API keys; an unwritable data path ends it here too.
    proves-not: 'Which of the two: see the error.'
    also:
      - weaviate/disk/read-only-file-system
      - weaviate/startup/data-path-not-writable
    check: >-
      Read the reason in the line. Check the AUTHENTICATION_APIKEY_ variables, and that the data path can be written.
    source: weaviate/weaviate adapters/handlers/rest/configure_server.go; recording two-faults-port-and-volume@1.32.5
    examples:
      match:
        - '{"action":"api_keys_init","error":"failed to create directories: mkdir /var/lib/weaviate/raft: read-only file system","level":"fatal","msg":"apikey client could not start up","time":"2026-11-23T01:58:52Z"}'
      no-match:
        - '{"action":"oidc_init","level":"fatal","msg":"oidc client could not start up: x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/auto-schema
    title: The auto-schema setting of a node
    severity: neutral
    match: 'auto schema enabled setting is set to "{enabled}"'
    identifies: true
    proves: AUTOSCHEMA_ENABLED has this value or is unset.
    proves-not: A fault.
    also:
      - weaviate/startup/not-serving
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","auto_schema_enabled":true,"level":"info","msg":"auto schema enabled setting is set to \"true\"","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="auto schema enabled setting is set to \"true\"" action=startup auto_schema_enabled=true'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/bootstrap-expect-above-join
    title: RAFT_BOOTSTRAP_EXPECT is larger than the number of names in RAFT_JOIN
    severity: error
    match: 'raft.bootstrap.expect must be less than or equal to the length of raft.join'
    versions: '>=1.25.0'
    proves: The node waits for more voters than RAFT_JOIN names (unset names one), and the process exited.
    proves-not: Which of the two values is the wrong one.
    also:
      - weaviate/startup/config-invalid
    fix: List all voters in RAFT_JOIN, and set RAFT_BOOTSTRAP_EXPECT to their number.
    source: weaviate/weaviate usecases/config/config_handler.go @v1.27.0; recorded at 1.32.5
    examples:
      match:
        - '{"action":"startup","error":"invalid config: raft.bootstrap.expect must be less than or equal to the length of raft.join","level":"error","msg":"could not load config","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"invalid config: raft.join contains the value node1 multiple times. Joined nodes must have a unique id","level":"error","msg":"could not load config","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/cgroup-limit-unreadable
    title: The memory limit of the container could not be read
    severity: info
    match: 'Unable to set memory limit from cgroups: {reason:rest}'
    identifies: true
    proves: The limit was taken from the memory of the host instead of that of the container.
    proves-not: That memory runs out.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"Unable to set memory limit from cgroups: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","limit":1,"msg":"Set memory limit","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/cluster-state-failed
    title: A node could not set up gossip and exited
    severity: info
    match: 'could not init cluster state'
    where:
      action: '^startup$'
    identifies: true
    proves: The process exited because gossip could not be started or joined.
    proves-not: 'A lasting fault: with a restart policy a node that starts before its seed recovers by itself.'
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go; recording healthy-raft@1.27.27
    examples:
      match:
        - '{"action":"startup","error":"join cluster: 1 error occurred:\n\t* Failed to join 192.168.240.6:7946: dial tcp 192.168.240.6:7946: connect: connection refused\n\n","level":"error","msg":"could not init cluster state","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:01Z" level=error msg="could not init cluster state" action=startup error="join cluster: 1 error occurred:\n\t* Failed to join 172.29.0.4:7946: dial tcp 172.29.0.4:7946: connect: connection refused\n\n"'
        - '{"action":"startup","level":"error","msg":"could not init cluster state: join cluster: 1 error occurred:\n\t* Failed to join 172.21.0.2:7946: dial tcp 172.21.0.2:7946: connect: connection refused\n\n","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"invalid config: x","level":"error","msg":"could not load config","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/completed
    title: A node started and then opened its REST API
    severity: neutral
    # The finding has the time of the start, so it ends only what an earlier process logged.
    match: 'auto schema enabled setting is set to'
    sequence: {then: 'Serving weaviate at', within: 30m}
    ends:
      - weaviate/disk/read-only-file-system
      - weaviate/disk/set-readonly
      - weaviate/disk/set-readonly-failed
      - weaviate/disk/usage-high
      - weaviate/memory/set-readonly
      - weaviate/runtime/permission-denied
      - weaviate/shard/compaction-halted
      - weaviate/shard/flush-halted
      - weaviate/shard/read-only
      - weaviate/shard/read-only-disk
      - weaviate/shard/read-only-memory
      - weaviate/startup/metrics-failed
      - weaviate/startup/schema-manager-failed
      - weaviate/startup/schema-store-corrupt
    proves: A new process could open its data path. Shards do not stay read-only across a start.
    proves-not: That the disk has room, or that all shards load.
    also:
      - weaviate/startup/auto-schema
      - weaviate/startup/not-serving
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go; repairs of 1.27.27, 1.32.5 and 1.39.0
    examples:
      match:
        - '{"action":"startup","auto_schema_enabled":true,"level":"info","msg":"auto schema enabled setting is set to \"true\"","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/config-invalid
    title: A setting has a value that Weaviate refuses
    severity: error
    match:
      - 'invalid config: {reason:rest}'
      - 'could not load config: {reason:rest}'
      - 'could not load config'
      - '^invalid config$'
    where:
      action: '^startup$'
      level:
        - 'error'
        - 'fatal'
    proves: The process exited at startup because of its settings; the error names the variable.
    proves-not: 'That other settings are right: only the first error is told.'
    also:
      - weaviate/module/missing
      - weaviate/startup/bootstrap-expect-above-join
      - weaviate/startup/config-value-unparsable
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.0 (field error) and @v1.39.0 (in the message); recording bad-env-value@1.32.5
    examples:
      match:
        - '{"action":"startup","error":"invalid config: parse raft config: parse RAFT_BOOTSTRAP_EXPECT as int: strconv.Atoi: parsing \"three\": invalid syntax","level":"error","msg":"could not load config","time":"2026-11-23T00:13:26Z"}'
        - '{"action":"startup","level":"error","msg":"could not load config: invalid config: raft.bootstrap.expect must be less than or equal to the length of raft.join","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"default vectorizer module: no module with name \"text2vec-cohere\" present","level":"fatal","msg":"invalid config","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","level":"debug","msg":"config loaded","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/config-reload-failed
    title: The settings could not be reloaded
    severity: warning
    match:
      - 'could not reload config'
      - 'loading runtime config through SIGHUP failed, using old config'
      - 'runtime overrides: config ''{setting}'' change failed'
      - 'error calling runtime hooks for match'
    services: [weaviate]
    proves: A change of the settings at run time was not applied.
    proves-not: That the node stops.
    fix: Correct the setting that the error names.
    source: weaviate/weaviate usecases/config/runtimeconfig.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"could not reload config","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"loading runtime config through SIGHUP failed, using old config","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"runtime overrides: config ''docs'' change failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error calling runtime hooks for match","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/config-value-unparsable
    title: A variable holds a value that cannot be parsed
    severity: error
    match:
      - 'parse {variable:word} as {kind}: strconv.{}: parsing "{value}": {reason:rest}'
      - 'parse {variable:word} as {kind}: {reason:rest}'
    proves: This variable has a value of the wrong form, and the process exited.
    proves-not: What the value should be.
    also:
      - weaviate/startup/config-invalid
    fix: Give {variable} a value of the form that the error names.
    source: recording bad-env-value@1.32.5
    examples:
      match:
        - '{"action":"startup","error":"invalid config: parse raft config: parse RAFT_BOOTSTRAP_EXPECT as int: strconv.Atoi: parsing \"three\": invalid syntax","level":"error","msg":"could not load config","time":"2026-11-23T00:13:26Z"}'
        - '{"action":"startup","level":"error","msg":"could not load config: invalid config: parse raft config: parse RAFT_BOOTSTRAP_EXPECT as int: strconv.Atoi: parsing \"three\": invalid syntax","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"invalid config: CLUSTER_DATA_BIND_PORT must be one port number greater than CLUSTER_GOSSIP_BIND_PORT","level":"error","msg":"could not load config","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/cron-failed
    title: A scheduled task could not be set up or failed
    severity: info
    match:
      - 'cron job not added'
      - 'trigger ttl deletion failed'
      - 'namespace cleanup tick failed'
    services: [weaviate]
    proves: A background task did not run this time.
    proves-not: That data is affected.
    source: weaviate/weaviate usecases/cron @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"cron job not added","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"trigger ttl deletion failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"namespace cleanup tick failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/crons
    title: Scheduled tasks of a node
    severity: neutral
    match:
      - 'Configuring crons'
      - 'cron job skipped, no schedule'
      - 'cron job skipped, namespaces disabled'
    services: [weaviate]
    proves: The node has, or has not, scheduled tasks.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.39.0
    examples:
      match:
        - '{"action":"startup","level":"info","msg":"Configuring crons","time":"2026-11-23T00:47:40Z"}'
        - '{"action":"cron","job":"trigger_objects_ttl_deletion","level":"info","msg":"cron job skipped, no schedule","time":"2026-11-23T00:47:40Z"}'
        - '{"action":"cron","job":"namespace_cleanup","level":"info","msg":"cron job skipped, namespaces disabled","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/data-directory-failed
    title: The data directory could not be created
    severity: error
    match:
      - 'cannot create data directory "{path}": {reason:rest}'
      - 'cannot create data directory'
    identifies: true
    proves: The process exited because it could not make its data path.
    proves-not: Whether the mount or the owner is at fault.
    also:
      - weaviate/runtime/permission-denied
      - weaviate/startup/data-path-not-writable
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.5
    examples:
      match:
        - '{"action":"startup","level":"error","msg":"cannot create data directory \"/data\": mkdir /data: permission denied","path":"/data","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"api_keys_init","error":"failed to create directories: mkdir /var/lib/weaviate/raft: read-only file system","level":"fatal","msg":"apikey client could not start up","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/data-path-not-writable
    shows: denied-path
    title: A node cannot write to its data path
    severity: error
    match:
      - 'failed to create directories: mkdir {path}: {reason:rest}'
      - 'cannot create data directory'
    proves: The data path of this node is read-only or not writable for its user, and the process exited.
    proves-not: Whether the mount or the owner is at fault, beyond what the text says.
    also:
      - weaviate/disk/read-only-file-system
      - weaviate/startup/auth-keys-failed
    source: recording two-faults-port-and-volume@1.32.5
    examples:
      match:
        - '{"action":"api_keys_init","error":"failed to create directories: mkdir /var/lib/weaviate/raft: read-only file system","level":"fatal","msg":"apikey client could not start up","time":"2026-11-23T01:58:52Z"}'
      no-match:
        - '{"action":"api_keys_init","error":"invalid apikey config: keys must be unique","level":"fatal","msg":"apikey client could not start up","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/data-port-announced
    title: A node announces its data port
    severity: info
    match:
      - 'cluster api server is ready to handle requests on :{port:int}'
      - 'serving cluster api on port {port:int}'
    identifies: true
    proves: The node will listen for requests of its peers on this port.
    proves-not: 'That it does: the line is written before listening, and a failure is not logged.'
    source: weaviate/weaviate adapters/handlers/rest/clusterapi/serve.go @v1.32.5
    examples:
      match:
        - '{"action":"cluster_api_startup","level":"info","msg":"cluster api server is ready to handle requests on :7947","time":"2026-11-23T01:47:51Z"}'
        - '{"action":"cluster_api_startup","level":"debug","msg":"serving cluster api on port 7101","port":7101,"time":"2026-11-23T00:25:27Z"}'
        - 'time="2026-11-23T01:52:02Z" level=debug msg="serving cluster api on port 7947" action=cluster_api_startup port=7947'
      no-match:
        - '{"action":"grpc_startup","level":"info","msg":"grpc server listening at [::]:50051","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/data-port-closing
    title: A node closes its data port
    severity: neutral
    match: 'server is shutting down'
    where:
      action: '^cluster_api_shutdown$'
    identifies: true
    proves: The node stops cleanly.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/clusterapi/serve.go @v1.32.5
    examples:
      match:
        - '{"action":"cluster_api_shutdown","level":"info","msg":"server is shutting down","time":"2026-11-23T00:59:35Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Shutting down... ","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/data-port-not-next
    title: The data port must be the gossip port plus one in this version
    severity: error
    match: 'CLUSTER_DATA_BIND_PORT must be one port number greater than CLUSTER_GOSSIP_BIND_PORT'
    identifies: true
    proves: This version accepts only gossip port + 1 as data port, and the process exited.
    proves-not: That the port would be wrong in version 1.32.0 and later.
    also:
      - weaviate/startup/config-invalid
    source: weaviate/weaviate usecases/cluster/state.go @v1.27.0; recording data-port-not-gossip-plus-one@1.27.27
    examples:
      match:
        - '{"action":"startup","error":"invalid config: CLUSTER_DATA_BIND_PORT must be one port number greater than CLUSTER_GOSSIP_BIND_PORT","level":"error","msg":"could not load config","time":"2026-11-23T00:52:15Z"}'
      no-match:
        - '{"action":"startup","error":"invalid config: parse CLUSTER_DATA_BIND_PORT as int: strconv.Atoi: parsing \"\": invalid syntax","level":"error","msg":"could not load config","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/data-port-server-failed
    title: The data port server of a node stopped
    severity: error
    match: 'server error'
    where:
      action: '^cluster_api'
    proves: Peers cannot reach the data port of this node.
    proves-not: 'Why: see the error.'
    check: >-
      Read the reason in the line. Check that no two CLUSTER_ or RAFT_ ports of this node are the same, and that its
      address belongs to the container.
    source: weaviate/weaviate adapters/handlers/rest/clusterapi/serve.go @v1.32.5
    examples:
      match:
        - '{"action":"cluster_api_shutdown","error":"unexpected EOF","level":"error","msg":"server error","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/database-failed
    title: A node could not open its database and exited
    severity: error
    match:
      - 'db didn''t start up'
      - 'invalid new DB'
      - 'migration failed'
      - 'could not initialize classifications repo'
      - 'could not open tx repo'
      - 'meta store failed to become ready'
      - 'failed to create gRPC connection manager'
      - 'schema manager: resume dangling txs'
    where:
      level: 'fatal'
    services: [weaviate]
    proves: The process exited while it opened its data.
    proves-not: 'Why: see the error.'
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"db didn''t start up","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"invalid new DB","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"migration failed","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"could not initialize classifications repo","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"could not open tx repo","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"meta store failed to become ready","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"failed to create gRPC connection manager","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"unexpected EOF","level":"fatal","msg":"schema manager: resume dangling txs","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/database-loaded
    title: A node has loaded its local database
    severity: info
    match:
      - 'local DB successfully loaded'
      - 'loading local db'
    identifies: true
    proves: The collections that this node had in its schema on disk are being opened, or are open.
    proves-not: That the schema is complete.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"local DB successfully loaded","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="local DB successfully loaded"'
        - '{"level":"info","msg":"loading local db","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="loading local db"'
      no-match:
        - '{"level":"info","msg":"reloading local DB as RAFT and local DB are now caught up","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/default-vectorizer-ignored
    title: The node ignores DEFAULT_VECTORIZER_MODULE
    severity: neutral
    match: 'DEFAULT_VECTORIZER_MODULE is deprecated and ignored'
    unless: 'set to {}none{})'
    proves: A new collection has no vectorizer unless its definition names one.
    proves-not: A fault. Existing collections keep their vectorizers.
    also:
      - weaviate/startup/deprecated-setting
    source: weaviate/weaviate usecases/config/environment.go @v1.40.0
    examples:
      match:
        - 'time="2027-01-09T20:40:17Z" level=warning msg="DEFAULT_VECTORIZER_MODULE is deprecated and ignored (set to \"text2vec-transformers\"). Set the vectorizer explicitly on each collection instead."'
      no-match:
        - 'time="2027-01-09T20:40:17Z" level=warning msg="DEFAULT_VECTORIZER_MODULE is deprecated and ignored (set to \"none\"). Set the vectorizer explicitly on each collection instead."'

  - id: weaviate/startup/default-vectorizer
    title: The default vectorizer of a node
    severity: neutral
    match: 'the default vectorizer modules is set to "{module}"'
    identifies: true
    proves: DEFAULT_VECTORIZER_MODULE has this value or is unset.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","default_vectorizer_module":"none","level":"info","msg":"the default vectorizer modules is set to \"none\", as a result all new schema classes without an explicit vectorizer setting, will use this vectorizer","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="the default vectorizer modules is set to \"none\", as a result all new schema classes without an explicit vectorizer setting, will use this vectorizer" action=startup default_vectorizer_module=none'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/deprecated-setting
    title: A setting is deprecated or has no effect
    severity: info
    match:
      - '{variable:word} is deprecated'
      - '{variable:word} is set but is a no-op as of'
      - 'use of deprecated command line argument'
      - 'Usage of the weaviate.conf.json file is deprecated'
    where:
      level:
        - 'warning'
        - 'info'
    services: [weaviate]
    proves: The setting should be replaced; the node continues.
    proves-not: That it changes anything now.
    source: weaviate/weaviate usecases/config/environment.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"DISABLE_LAZY_LOAD_SHARDS is deprecated, use LAZY_LOAD_SHARD_COUNT_THRESHOLD instead","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"use of deprecated command line argument --config-file","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/draining
    title: A node finishes open batches before it stops
    severity: neutral
    match:
      - 'waiting for all receivers to finish'
      - 'all receivers finished, closing processing queue'
      - 'waiting for all workers to drain the processing queue'
      - 'all workers finished, waiting for all senders to finish'
      - 'all senders exited, shutdown complete'
    where:
      action: '^shutdown_drain$'
    identifies: true
    proves: The node stops cleanly.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/grpc/v1/batch @v1.39.0
    examples:
      match:
        - '{"action":"shutdown_drain","level":"info","msg":"waiting for all receivers to finish","time":"2026-11-23T00:47:40Z"}'
        - '{"action":"shutdown_drain","level":"info","msg":"all receivers finished, closing processing queue","time":"2026-11-23T00:47:40Z"}'
        - '{"action":"shutdown_drain","level":"info","msg":"waiting for all workers to drain the processing queue","time":"2026-11-23T00:47:40Z"}'
        - '{"action":"shutdown_drain","level":"info","msg":"all workers finished, waiting for all senders to finish","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/duration-without-unit
    title: A duration has no unit
    severity: info
    match: 'Unexpected value "{value}" for {variable}. Please set a duration'
    proves: The value was ignored and the default is used.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/helpers/slow_queries.go @v1.30.0
    examples:
      match:
        - '{"level":"warning","msg":"Unexpected value \"5\" for QUERY_SLOW_LOG_THRESHOLD. Please set a duration (i.e. 10s). Continuing with default value (5s).","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/feature-flag
    title: A feature flag has this value
    severity: neutral
    match: 'feature flag instantiated'
    where:
      flag_key: '^{flag:word}$'
      value: '{value:rest}'
    proves: The node uses this value.
    proves-not: A fault.
    source: weaviate/weaviate usecases/config/runtime/feature_flag.go @v1.32.5
    examples:
      match:
        - '{"flag_key":"collection-retrieval-strategy","level":"info","msg":"feature flag instantiated","time":"2026-11-23T01:47:51Z","tool":"feature_flag","value":"LeaderOnly"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="feature flag instantiated" flag_key=collection-retrieval-strategy tool=feature_flag value=LeaderOnly'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/feature-flags-off
    title: Remote feature flags are not used
    severity: neutral
    match: 'Feature flag LD integration disabled: could not locate'
    identifies: true
    proves: The node uses its own settings only.
    proves-not: A fault.
    also:
      - weaviate/startup/restarting
    source: weaviate/weaviate usecases/config/runtime @v1.32.5
    examples:
      match:
        - '{"action":"startup","level":"info","msg":"Feature flag LD integration disabled: could not locate WEAVIATE_LD_API_KEY env variable","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="Feature flag LD integration disabled: could not locate WEAVIATE_LD_API_KEY env variable" action=startup'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/graphql-disabled
    title: The GraphQL API is switched off
    severity: info
    match: 'GraphQL API disabled, relying only on gRPC API for querying'
    proves: DISABLE_GRAPHQL is set; GraphQL requests are refused.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"action":"startup","level":"warning","msg":"GraphQL API disabled, relying only on gRPC API for querying","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/grpc-serving
    title: The gRPC API of a node is up
    severity: info
    match: 'grpc server listening at {address:word}'
    where:
      action: '^grpc_startup$'
    identifies: true
    ends:
      - weaviate/api/grpc-port-busy
    proves: The process accepts gRPC requests.
    proves-not: That the node is ready.
    source: weaviate/weaviate adapters/handlers/rest/grpc.go
    examples:
      match:
        - '{"action":"grpc_startup","level":"info","msg":"grpc server listening at [::]:50051","time":"2026-11-23T01:47:53Z"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="grpc server listening at [::]:50051" action=grpc_startup'
      no-match:
        - '{"action":"grpc_startup","level":"fatal","msg":"failed to start grpc server: listen tcp :50051: bind: address already in use","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/grpc-stop-timeout
    title: Open gRPC streams were interrupted when a node stopped
    severity: info
    match: 'grpc graceful stop timed out, forcing stop'
    proves: Clients kept streams open for longer than the node waits.
    proves-not: That data is lost.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"grpc graceful stop timed out, forcing stop","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/log-level-unset
    title: LOG_LEVEL is unset or unknown, info is used
    severity: neutral
    match: 'log level not recognized, defaulting to info'
    versions: '>=1.25.28'
    identifies: true
    proves: Weaviate logs from level info on.
    proves-not: 'A fault: an unset variable causes the line too.'
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.5; every recording from 1.27.27 on
    examples:
      match:
        - '{"level":"warning","log_level_env":"","msg":"log level not recognized, defaulting to info","time":"2026-11-23T01:47:51Z"}'
      no-match:
        - '{"action":"startup","level":"info","msg":"auto schema enabled setting is set to \"true\"","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/metrics-failed
    title: The metrics of RAFT could not be set up and the node exited
    severity: error
    match:
      - 'failed to create metric registry raft metrics'
      - 'failed to create prometheus sink for raft metrics'
      - 'runtime config manager stopped'
      - 'sentry initialization failed'
    where:
      level: 'fatal'
    services: [weaviate]
    proves: The process exited while it set up a side service.
    proves-not: That data is affected.
    check: Read the reason in the line, and check the node's PROMETHEUS_MONITORING_ variables.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.5
    examples:
      match:
        - '{"action":"startup","error":"x","level":"fatal","msg":"failed to create metric registry raft metrics","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"x","level":"fatal","msg":"failed to create prometheus sink for raft metrics","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"x","level":"fatal","msg":"runtime config manager stopped","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"x","level":"fatal","msg":"sentry initialization failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/module-enabled
    title: A module is enabled
    severity: neutral
    match:
      - 'module {module:word} is enabled'
      - 'enabled module'
    in: message
    services: [weaviate]
    proves: The module is part of this process.
    proves-not: That the service behind it answers.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"level":"info","msg":"module offload-s3 is enabled","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/no-memory-limit
    title: The node has no soft memory limit
    severity: neutral
    match: 'GOMEMLIMIT is not set: the soft memory limit is unlimited'
    proves: The memory guards are off. Each start logs this once.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.41.3
    examples:
      match:
        - '{"level":"warning","msg":"GOMEMLIMIT is not set: the soft memory limit is unlimited, so every memory-pressure check in this process (batch admission, compaction, vector index growth) is inert.","time":"2027-01-09T20:53:11Z"}'
      no-match:
        - '{"level":"info","msg":"Limiting resources: memory: 80%, cores: all but one","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/no-resource-limits
    title: Weaviate may use all memory and CPUs
    severity: neutral
    match: 'No resource limits set, weaviate will use all available memory and CPU'
    identifies: true
    proves: LIMIT_RESOURCES is not set; the line is written even when GOMEMLIMIT is.
    proves-not: A fault. Without GOMEMLIMIT too, the memory guards are off.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"level":"info","msg":"No resource limits set, weaviate will use all available memory and CPU. To limit resources, set LIMIT_RESOURCES=true","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="No resource limits set, weaviate will use all available memory and CPU. To limit resources, set LIMIT_RESOURCES=true"'
      no-match:
        - '{"level":"info","msg":"Limiting resources: memory: 80%, cores: all but one","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/not-serving
    title: A node started and did not open its REST API within a minute
    severity: warning
    match: 'auto schema enabled setting is set to'
    sequence: {without: 'Serving weaviate at', within: 60s}
    proves: For at least a minute after this start no REST API was opened by this process.
    proves-not: 'That it never is: an inference service, large data or gossip that is tried again hold a start up for longer.'
    also:
      - weaviate/startup/auto-schema
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go; recordings shared-volume@1.32.5, cluster-join-wrong-port@1.39.0
    examples:
      match:
        - '{"action":"startup","auto_schema_enabled":true,"level":"info","msg":"auto schema enabled setting is set to \"true\"","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="auto schema enabled setting is set to \"true\"" action=startup auto_schema_enabled=true'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/one-off-reindex
    title: A one-off job runs at every start because its variable is still set
    severity: info
    match: 'Please remove environment variable {variable:word} before next startup'
    proves: The variable makes the node scan all objects at each start.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/migrator.go
    examples:
      match:
        - '{"action":"reindex","level":"warning","msg":"Reindexed 120 objects. Reindexing dimensions complete. Please remove environment variable REINDEX_VECTOR_DIMENSIONS_AT_STARTUP before next startup","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/partial-index-removed
    title: A half-deleted collection was removed at startup
    severity: info
    match: 'removed partially deleted index directory: {path:word}'
    proves: The node had been stopped while it deleted a collection, and finished now.
    proves-not: That other data is affected.
    source: weaviate/weaviate adapters/repos/db/repo_cleanup.go @v1.35.0
    examples:
      match:
        - '{"action":"startup","level":"info","msg":"removed partially deleted index directory: docs","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/port-busy
    title: The REST port is already in use
    severity: error
    match: 'listen tcp {address}: bind: address already in use'
    unless:
      - '"action":'
      - 'action='
    services: [weaviate]
    proves: Something else in this container or network namespace listens on this address, and the server exited.
    proves-not: What it is; it may be another port of the same process.
    source: recorded with GRPC_PORT equal to the REST port at 1.32.5
    examples:
      match:
        - '2026/11/22 20:00:00 listen tcp 0.0.0.0:8080: bind: address already in use'
      no-match:
        - '{"action":"grpc_startup","level":"fatal","msg":"failed to start grpc server: listen tcp :50051: bind: address already in use","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/processors-unknown
    title: The number of CPUs was not taken from the container
    severity: neutral
    match:
      - 'GOMAXPROCS not set, and unable to read from cgroups'
      - 'Unable to read from cgroups'
      - 'Unable to set GOMAXPROCS from cgroups'
    proves: Weaviate uses as many CPUs as the host has, or as it found.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"level":"warning","msg":"GOMAXPROCS not set, and unable to read from cgroups","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"Unable to read from cgroups","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"Unable to set GOMAXPROCS from cgroups","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/profiling-port-busy
    title: The profiling port is already in use
    severity: info
    match: 'error listinening and serve :{port:int}'
    proves: The Go profiler of this node does not listen; nothing else depends on it.
    proves-not: That another port is in use.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.36.0
    examples:
      match:
        - '{"level":"error","msg":"error listinening and serve :6060 : %!w(*net.OpError=\u0026{listen tcp \u003cnil\u003e 0xc000 0xc001})","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"debug HTTP listener bound on :6060 (DebugEndpointsEnabled=false; requests return 404 until enabled)","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/profiling-port
    title: The profiling port of a node is open
    severity: neutral
    match: 'debug HTTP listener bound on :{port:int}'
    proves: The Go profiler listens inside the container.
    proves-not: That it can be reached from outside.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.39.0
    examples:
      match:
        - '{"level":"info","msg":"debug HTTP listener bound on :6060 (DebugEndpointsEnabled=false; requests return 404 until enabled)","time":"2026-11-23T00:47:34Z"}'
      no-match:
        - '{"level":"error","msg":"error listinening and serve :6060 : x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/resources-limited
    title: Weaviate limits its memory and CPUs
    severity: info
    match:
      - 'Limiting resources: memory: {memory}, cores: {cores:rest}'
      - 'Set memory limit'
    where:
      level: 'info'
    proves: LIMIT_RESOURCES is on, with these values.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go
    examples:
      match:
        - '{"level":"info","msg":"Limiting resources: memory: docs, cores: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"Set memory limit","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"No resource limits set, weaviate will use all available memory and CPU. To limit resources, set LIMIT_RESOURCES=true","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/restarting
    title: A node was started five times within two minutes
    severity: error
    match: 'Feature flag LD integration disabled'
    where:
      action: '^startup$'
    versions: '>=1.25.0'
    rate: {count: 5, within: 2m}
    proves: The process exits soon after each start, and the restart policy starts it again.
    proves-not: 'Why: the last lines before each start tell.'
    also:
      - weaviate/startup/feature-flags-off
    check: Read the last lines before each start. `docker ps --all` shows the exit status.
    source: weaviate/weaviate recordings bad-env-value@1.32.5, raft-store-corrupt@1.32.5
    examples:
      match:
        - '{"action":"startup","level":"info","msg":"Feature flag LD integration disabled: could not locate WEAVIATE_LD_API_KEY env variable","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="Feature flag LD integration disabled: could not locate WEAVIATE_LD_API_KEY env variable" action=startup'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/runtime-config-changed
    title: A runtime override changed
    severity: info
    match: 'runtime overrides: config ''{setting}'' changed from ''{old}'' to ''{new}'''
    proves: The setting was changed while the node runs.
    proves-not: A fault.
    source: weaviate/weaviate usecases/config/runtimeconfig.go @v1.32.5
    examples:
      match:
        - '{"level":"info","msg":"runtime overrides: config ''MaximumAllowedCollectionsCount'' changed from ''-1'' to ''100''","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/runtime-config-failed
    title: The runtime overrides could not be read
    severity: warning
    match:
      - 'loading runtime config every {interval} failed, using old config'
      - 'could not create runtime config manager'
    versions: '>=1.30.0'
    proves: The file of the runtime overrides is missing or wrong; the former values stay.
    proves-not: 'That the node stops: only some versions do.'
    fix: Correct the file of the runtime overrides (RUNTIME_OVERRIDES_PATH) as the error says.
    source: weaviate/weaviate usecases/config/runtime/manager.go @v1.39.0
    examples:
      match:
        - '{"level":"error","msg":"loading runtime config every docs failed, using old config","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"could not create runtime config manager","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-broadcast-failed
    title: A schema change did not reach all nodes
    severity: error
    match:
      - 'not every node was able to commit'
      - 'broadcast tx commit failed'
      - 'broadcast tx abort failed'
      - 'broadcast tx (read-only) abort failed'
      - 'tx does not tolerate node failures'
    proves: A node did not confirm a schema change (versions before RAFT need all of them).
    proves-not: Which node, beyond the text.
    check: >-
      Check that all nodes run, and compare their collections with `logtriage cluster`. Copy each node's data folder
      before you repair a difference.
    source: weaviate/weaviate usecases/schema/add.go, usecases/cluster/transactions_write.go @v1.24.26
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"not every node was able to commit","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"broadcast tx commit failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"broadcast tx abort failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"broadcast tx (read-only) abort failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"tx does not tolerate node failures","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-consensus
    title: A node asks the others for their schema
    severity: info
    match: 'Trying to reach cluster consensus on schema'
    proves: The schemas are compared (versions before RAFT).
    proves-not: A fault.
    source: weaviate/weaviate usecases/schema/read_consensus.go @v1.24.26
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"Trying to reach cluster consensus on schema","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-difference-ignored
    title: A node ignores that its schema differs from that of its peers
    severity: warning
    match: 'schema out of sync, but ignored because CLUSTER_IGNORE_SCHEMA_SYNC=true'
    identifies: true
    proves: The schemas differ and the setting hides it (versions before RAFT).
    proves-not: How they differ.
    check: >-
      Check that all nodes run, and compare their collections with `logtriage cluster`. Copy each node's data folder
      before you repair a difference.
    source: weaviate/weaviate usecases/schema/startup_cluster_sync.go @v1.24.0
    examples:
      match:
        - '{"action":"startup_cluster_schema_sync","level":"warning","msg":"schema out of sync, but ignored because CLUSTER_IGNORE_SCHEMA_SYNC=true","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-differs
    title: The schema of a node differs from that of its peers
    severity: error
    match:
      - 'ismatch between local schema and remote (other nodes consensus) schema'
      - 'corrupt cluster: other nodes have consensus on schema, but local node has a different (non-null) schema'
    identifies: true
    proves: This node had another schema than the others agree on (versions before RAFT).
    proves-not: Which of them is right.
    also:
      - weaviate/startup/schema-manager-failed
    check: >-
      Check that all nodes run, and compare their collections with `logtriage cluster`. Copy each node's data folder
      before you repair a difference.
    source: weaviate/weaviate usecases/schema/startup_cluster_sync.go @v1.24.0
    examples:
      match:
        - '{"action":"startup_cluster_schema_sync","level":"warning","msg":"Mismatch between local schema and remote (other nodes consensus) schema","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"sync schema with other nodes in the cluster: corrupt cluster: other nodes have consensus on schema, but local node has a different (non-null) schema: x","level":"fatal","msg":"could not initialize schema manager","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"broadcast open transaction: host \"172.21.0.3:7101\": connection refused","level":"fatal","msg":"could not initialize schema manager","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-empty
    title: A node starts with an empty schema
    severity: info
    match: 'schema manager loaded'
    where:
      n: '^0$'
    versions: '>=1.25.0'
    identifies: true
    proves: Before it hears from any leader this node has no collection in its schema store.
    proves-not: 'That collections were lost: versions with RAFT fill the schema from the log after this line.'
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"schema manager loaded","n":0,"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="schema manager loaded" n=0'
      no-match:
        - '{"level":"info","msg":"schema manager loaded","n":3,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-loaded
    title: A node starts with collections in its schema
    severity: info
    match: 'schema manager loaded'
    where:
      n: '^{collections:int}$'
    unless:
      - '"n":0,'
      - '"n":0}}'
      - ' n=0'
    versions: '>=1.25.0'
    identifies: true
    proves: This node has the logged number of collections in its schema before it hears from any leader.
    proves-not: That the schema is complete.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"schema manager loaded","n":4,"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"schema manager loaded","n":0,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-manager-failed
    title: A pre-RAFT node could not agree with its peers on the schema
    severity: error
    match: 'could not initialize schema manager'
    versions: '<1.25.0'
    identifies: true
    proves: The process exited because the schema could not be compared with that of its peers.
    proves-not: 'That the schemas differ: a peer that was not serving yet causes it too.'
    check: >-
      Check that all nodes run, and compare their collections with `logtriage cluster`. Copy each node's data folder
      before you repair a difference.
    source: weaviate/weaviate usecases/schema/startup_cluster_sync.go @v1.24.0
    examples:
      match:
        - '{"action":"startup","error":"x","level":"fatal","msg":"could not initialize schema manager","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","level":"info","msg":"initialized schema","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-migration
    title: The schema store is migrated to a new format
    severity: info
    match: 'schema migration from v{from} to v{to} process has started'
    proves: The schema on disk is converted for this version.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/schema/store.go
    examples:
      match:
        - '{"level":"info","msg":"schema migration from vdocs to vdocs process has started","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-repo-failed
    title: A node could not open its schema store
    severity: error
    match: 'could not initialize schema repo'
    identifies: true
    proves: The file schema.db could not be opened, and the process exited.
    proves-not: 'Why: see the error.'
    also:
      - weaviate/startup/schema-repo-locked
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.30.0
    examples:
      match:
        - '{"action":"startup","error":"open \"/var/lib/weaviate/schema.db\": timeout","level":"fatal","msg":"could not initialize schema repo","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","level":"info","msg":"initialized schema","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-repo-locked
    title: Another process has locked the schema store
    severity: error
    match:
      - 'schema.db": timeout'
      - 'modules.db": timeout'
    proves: 'The file is locked by another process: two nodes use one data volume.'
    proves-not: Which node it is.
    also:
      - weaviate/startup/schema-repo-failed
    source: weaviate/weaviate adapters/repos/schema/store.go @v1.30.0
    examples:
      match:
        - '{"action":"startup","error":"open \"/var/lib/weaviate/schema.db\": timeout","level":"fatal","msg":"could not initialize schema repo","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"open \"/var/lib/weaviate/schema.db\": permission denied","level":"fatal","msg":"could not initialize schema repo","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-store-corrupt
    title: The schema store of a node is damaged
    severity: error
    match:
      - 'schema.db": {damage:rest}'
      - 'could not initialize schema repo: {}invalid database'
      - 'could not initialize schema repo: {}checksum error'
      - 'invalid database'
    where:
      action: '^startup$'
    unless:
      - 'timeout'
      - 'permission denied'
      - 'raft store'
      - 'read-only file system'
    proves: The file schema.db (or modules.db) of this node is not a readable database.
    proves-not: That the objects are damaged.
    also:
      - weaviate/startup/schema-repo-failed
    check: >-
      Stop the node and copy its data folder before you change anything. Then check whether a newer version has run on
      this data, and whether the disk was full.
    source: weaviate/weaviate adapters/repos/schema/store.go @v1.27.0
    examples:
      match:
        - '{"action":"startup","error":"init bolt_db: open \"/var/lib/weaviate/schema.db\": invalid database","level":"fatal","msg":"could not initialize schema repo","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"open \"/var/lib/weaviate/schema.db\": timeout","level":"fatal","msg":"could not initialize schema repo","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/schema-transaction-pending
    title: A node resumes an unfinished schema change
    severity: info
    match: 'schema out of sync, but there are dangling transactions'
    identifies: true
    proves: The schema is compared again after the unfinished change (versions before RAFT).
    proves-not: A fault.
    source: weaviate/weaviate usecases/schema/startup_cluster_sync.go @v1.24.0
    examples:
      match:
        - '{"action":"startup_cluster_schema_sync","level":"info","msg":"schema out of sync, but there are dangling transactions","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/serving
    title: The REST API of a node is up
    severity: info
    match: 'Serving weaviate at {address:rest}'
    identifies: true
    ends:
      - weaviate/startup/config-invalid
      - weaviate/startup/config-value-unparsable
      - weaviate/startup/data-port-not-next
      - weaviate/startup/bootstrap-expect-above-join
      - weaviate/startup/cluster-state-failed
      - weaviate/startup/data-path-not-writable
      - weaviate/startup/data-directory-failed
      - weaviate/startup/auth-keys-failed
      - weaviate/startup/schema-repo-failed
      - weaviate/gossip/join-failed
      - weaviate/gossip/join-failed-repeatedly
      - weaviate/gossip/join-refused
      - weaviate/gossip/join-not-gossip
      - weaviate/module/not-ready
      - weaviate/module/init-failed
      - weaviate/module/load-failed
      - weaviate/raft/join-list-invalid
      - weaviate/api/grpc-port-busy
      - weaviate/startup/not-serving
      - weaviate/startup/schema-repo-locked
      - weaviate/startup/database-failed
      - weaviate/module/never-ready
      - weaviate/module/variable-missing
      - weaviate/gossip/configuration-invalid
      - weaviate/gossip/not-created
      - weaviate/gossip/port-busy
      - weaviate/gossip/no-private-address
      - weaviate/auth/keys-invalid
      - weaviate/auth/oidc-failed
      - weaviate/auth/oidc-issuer-unreachable
      - weaviate/auth/authorizer-failed
      - weaviate/startup/port-busy
      - weaviate/backup/setting-missing
      - weaviate/backup/path-invalid
    proves: The process accepts REST requests from this moment on.
    proves-not: 'That the node is ready: RAFT may still be forming.'
    source: weaviate/weaviate adapters/handlers/rest/server.go; every recording
    examples:
      match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-11-23T01:47:53Z","version":"1.32.5"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="Serving weaviate at http://[::]:8080" action=restapi_management version=1.27.27'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Stopped serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/setting-out-of-range
    title: A setting was out of range and replaced
    severity: info
    match:
      - 'below minimum; clamping to min'
      - 'workers capped at'
      - 'exceeds max {maximum:int}; clamping'
      - 'failed to parse QUEUE_'
      - 'invalid TOKENIZER_CONCURRENCY_COUNT'
      - 'could not parse bool from env, ignoring env value'
      - 'could not parse int from env, ignoring env value'
      - 'could not cast string from env, ignoring env value'
      - 'could not parse float64 from env, ignoring env value'
    services: [weaviate]
    proves: The value was ignored or cut to what is allowed.
    proves-not: A fault.
    source: weaviate/weaviate usecases/config/runtime/feature_flag.go and others
    examples:
      match:
        - '{"level":"warning","msg":"below minimum; clamping to min","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"workers capped at","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"exceeds max 3; clamping","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to parse QUEUE_","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"invalid TOKENIZER_CONCURRENCY_COUNT","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not parse bool from env, ignoring env value","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not parse int from env, ignoring env value","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not cast string from env, ignoring env value","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not parse float64 from env, ignoring env value","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/shutdown-failed
    title: A component of a node did not stop cleanly
    severity: warning
    match: 'failed to gracefully shutdown'
    where:
      action: '^shutdown'
    proves: Something took too long or failed while the node stopped, so the next start recovers from the logs.
    proves-not: That data is lost.
    check: Read the reason in the line. If the stop ran out of time, raise stop_grace_period.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.5
    examples:
      match:
        - '{"action":"shutdown internal server","error":"context deadline exceeded","level":"error","msg":"failed to gracefully shutdown","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Shutting down... ","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/shutting-down
    title: A node was asked to stop
    severity: info
    match: 'Shutting down... '
    where:
      action: '^restapi_management$'
    proves: The process received a stop signal and began a clean shutdown.
    proves-not: That it exited cleanly.
    source: weaviate/weaviate adapters/handlers/rest/server.go
    examples:
      match:
        - '{"action":"restapi_management","level":"info","msg":"Shutting down... ","time":"2026-11-23T00:59:35Z","version":"1.32.5"}'
      no-match:
        - '{"level":"info","msg":"shutting down raft sub-system ...","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/stop-incomplete
    title: An auxiliary service did not stop cleanly
    severity: neutral
    match:
      - 'failed to stop telemetry'
      - 'failed to stop opentelemetry'
      - 'could not stop server gracefully'
      - 'could not stop grpc server gracefully'
      - 'error shutting down replicated indices'
      - 'shutdown timeout reached, attempting to drain queue'
    where:
      level:
        - 'error'
        - 'warning'
    services: [weaviate]
    proves: The node stopped without having finished this step.
    proves-not: That data is lost.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to stop telemetry","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to stop opentelemetry","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not stop server gracefully","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not stop grpc server gracefully","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error shutting down replicated indices","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"shutdown timeout reached, attempting to drain queue","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/stopped
    title: A node stopped its REST API cleanly
    severity: info
    match: 'Stopped serving weaviate at {address:rest}'
    proves: The REST API was closed as part of an orderly stop.
    proves-not: That everything was written before the process ended.
    source: weaviate/weaviate adapters/handlers/rest/server.go
    examples:
      match:
        - '{"action":"restapi_management","level":"info","msg":"Stopped serving weaviate at http://[::]:8080","time":"2026-11-23T00:59:35Z","version":"1.32.5"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/telemetry-failed
    title: The telemetry of Weaviate could not be sent
    severity: neutral
    match: 'telemetry failed to start: {reason:rest}'
    proves: The host cannot reach the telemetry server.
    proves-not: 'A fault: nothing depends on it.'
    source: weaviate/weaviate usecases/telemetry/telemetry.go; recording healthy-single-node@1.32.5
    examples:
      match:
        - '{"action":"startup","level":"error","msg":"telemetry failed to start: push: failed to send request: Post \"https://telemetry.weaviate.io/weaviate-telemetry\": dial tcp: lookup telemetry.weaviate.io on 127.0.0.11:53: no such host","time":"2026-11-23T00:24:47Z"}'
      no-match:
        - '{"action":"startup","level":"info","msg":"telemetry started","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/telemetry-push-failed
    title: A telemetry report could not be sent
    severity: neutral
    match:
      - 'failed to send request: {reason:rest}'
      - 'request unsuccessful, status code'
    where:
      action: 'telemetry'
    proves: The host cannot reach the telemetry server.
    proves-not: 'A fault: nothing depends on it.'
    source: weaviate/weaviate usecases/telemetry/telemetry.go
    examples:
      match:
        - '{"action":"telemetry_push","level":"error","msg":"failed to send request: Post \"https://telemetry.weaviate.io/weaviate-telemetry\": context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"telemetry_push","level":"info","msg":"telemetry update","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/telemetry
    title: Telemetry is sent
    severity: neutral
    match:
      - 'telemetry started'
      - 'telemetry update'
      - 'telemetry terminated'
    where:
      action: '^telemetry'
    proves: The node reports its version and counts to the vendor.
    proves-not: A fault.
    source: weaviate/weaviate usecases/telemetry/telemetry.go
    examples:
      match:
        - '{"action":"telemetry_push","level":"info","msg":"telemetry started","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"telemetry_push","level":"info","msg":"telemetry update","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"telemetry_push","level":"info","msg":"telemetry terminated","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","level":"error","msg":"telemetry failed to start: push: failed to send request","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/tls-flags-missing
    title: Weaviate was started without its --scheme option
    severity: error
    match:
      - 'the required flags `--tls-certificate` and `--tls-key` were not specified'
      - 'the required flag `--tls-certificate` was not specified'
      - 'the required flag `--tls-key` was not specified'
      - 'no certificate was configured for TLS'
    proves: The command line lets the server also serve HTTPS, for which a certificate is missing; the process exited.
    proves-not: 'That TLS was wanted: a command without --scheme http asks for it.'
    source: weaviate/weaviate adapters/handlers/rest/server.go
    examples:
      match:
        - '{"action":"restapi_management","level":"info","msg":"the required flags `--tls-certificate` and `--tls-key` were not specified","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"restapi_management","level":"info","msg":"the required flag `--tls-certificate` was not specified","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"restapi_management","level":"info","msg":"the required flag `--tls-key` was not specified","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"restapi_management","level":"info","msg":"no certificate was configured for TLS","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/tracing-failed
    title: Tracing could not be started
    severity: warning
    match: 'failed to initialize OpenTelemetry'
    proves: No traces are sent; the node continues.
    proves-not: That requests fail.
    check: Read the reason in the line, and check the address of the OpenTelemetry collector.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.39.0
    examples:
      match:
        - '{"level":"error","msg":"failed to initialize OpenTelemetry","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"OpenTelemetry tracing disabled","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/tracing-off
    title: Tracing is off
    severity: neutral
    match: 'OpenTelemetry tracing disabled'
    services: [weaviate]
    proves: No traces are sent.
    proves-not: A fault.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.39.0
    examples:
      match:
        - '{"level":"info","msg":"OpenTelemetry tracing disabled","time":"2026-11-23T00:47:34Z"}'
      no-match:
        - '{"level":"error","msg":"failed to initialize OpenTelemetry: x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/startup/versions
    title: The version that a node runs
    severity: info
    match: 'configured versions'
    where:
      server_version: '^{version:word}$'
    identifies: true
    proves: This node runs this version.
    proves-not: Which versions its peers run.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.5
    examples:
      match:
        - '{"level":"info","msg":"configured versions","server_version":"1.32.5","time":"2026-11-23T01:47:53Z","version":"1.32.5"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="configured versions" server_version=1.27.27 version=1.27.27'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
