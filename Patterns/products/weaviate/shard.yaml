product: weaviate
rules:
  - id: weaviate/shard/compaction-halted
    title: A read-only shard does not merge its segments
    severity: info
    match: 'compaction halted due to shard READONLY status'
    proves: The shard is read-only; its files are not merged.
    proves-not: A fault by itself.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group_compaction.go
    examples:
      match:
        - '{"action":"lsm_compaction","level":"warning","msg":"compaction halted due to shard READONLY status","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/created
    title: A shard was created on a node
    severity: info
    match: 'Created shard {shard} in {time:word}'
    about: ' shard {id} in '
    ends:
      - weaviate/shard/init-panic
      - weaviate/shard/load-all-failed
      - weaviate/shard/load-failed
      - weaviate/shard/reload-failed
      - weaviate/storage/property-lengths-corrupt
      - weaviate/storage/segment-corrupt
      - weaviate/storage/segment-of-shard
      - weaviate/storage/vector-index-unreadable
    proves: This node holds a replica of the shard from this moment on (the collection is written in lower case).
    proves-not: That it holds objects.
    source: weaviate/weaviate adapters/repos/db/shard_init.go
    examples:
      match:
        - '{"level":"info","msg":"Created shard passages_twOlr9sA2e34 in 6.787943ms","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:09Z" level=info msg="Created shard passages_0f0zdx2526mI in 10.965904ms"'
      no-match:
        - '{"level":"info","msg":"Completed loading shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/debug-ready
    title: A shard is ready
    severity: neutral
    match: 'shard={shard:word} is ready'
    proves: The shard serves on this node.
    proves-not: That it holds everything that its replicas hold.
    source: weaviate/weaviate adapters/repos/db/shard_init.go @v1.32.5; debug level only
    examples:
      match:
        - '{"action":"startup","level":"debug","msg":"shard=1baAmaf88PaA is ready","time":"2026-11-23T00:25:31Z"}'
        - 'time="2026-11-23T01:52:09Z" level=debug msg="shard=0f0zdx2526mI is ready" action=startup'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/drop-incomplete
    title: Files of a deleted collection remain on disk
    severity: info
    match:
      - 'remove pending-delete dir'
      - 'drop index: {reason:rest}'
      - 'some shards failed to drop vector index'
      - 'failed to remove stale scratch directory'
    services: [weaviate]
    proves: Files of a deleted collection or index are still there.
    proves-not: That live data is affected.
    source: weaviate/weaviate adapters/repos/db/async_delete.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"remove pending-delete dir","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"drop index: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"some shards failed to drop vector index","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to remove stale scratch directory","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/flush-halted
    title: A read-only shard keeps its writes in memory
    severity: warning
    match: 'flush halted due to shard READONLY status'
    proves: The shard is read-only, and its memory tables are not written.
    proves-not: 'That data is lost: the log holds it.'
    check: Run `logtriage cluster` to see which shards are still read-only, and look in the log for the reason.
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket.go
    examples:
      match:
        - '{"action":"lsm_memtable_flush","level":"warning","msg":"flush halted due to shard READONLY status","path":"/var/lib/weaviate/docs/a/lsm/objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/init-panic
    title: Opening a shard crashed
    severity: error
    match: 'panic during shard initialization'
    about:
      - 'init shard "{id}"'
      - 'initializing shard "{shard}" of index "{folder}"'
    proves: The shard is not usable on this node.
    proves-not: 'Whose fault it is: damaged files are the usual reason.'
    also:
      - weaviate/runtime/panic
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate adapters/repos/db/shard_init.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected error initializing shard","index":"docs","level":"error","msg":"panic during shard initialization","shard":"kq3Zp0aB1cDe","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"Created shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/lazy-load-decision
    title: The lazy loading mode of a collection's shards
    severity: neutral
    match: 'lazy load shard auto-detection result'
    where:
      enable_lazy_load_shards: '^{lazy:word}$'
    versions: '>=1.36.6'
    identifies: true
    proves: Weaviate decided so from the number and size of the shards.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/init.go @v1.39.0
    examples:
      match:
        - '{"action":"lazy_shard_auto_detection","class":"MadeWithoutThree","count_threshold":1000,"enable_lazy_load_shards":false,"level":"info","local_shard_count":0,"msg":"lazy load shard auto-detection result","size_threshold_gb":100,"time":"2026-11-23T00:47:49Z","total_shard_size_bytes":0}'
      no-match:
        - '{"level":"info","msg":"Completed loading shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/load-all-failed
    title: A shard could not be loaded in the background
    severity: error
    match: 'failed to load all shards: {reason:rest}'
    unless: 'context canceled'
    about:
      - 'init shard "{id}"'
      - 'initializing shard "{shard}" of index "{folder}"'
    proves: At least one shard of this node stays closed.
    proves-not: Which one, beyond the text.
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate adapters/repos/db/migrator.go @v1.32.5
    examples:
      match:
        - '{"action":"load_all_shards","level":"error","msg":"failed to load all shards: open segment: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"load_all_shards","level":"error","msg":"failed to load all shards: context canceled","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/load-cancelled
    title: A shutdown interrupted the loading of shards
    severity: neutral
    match: 'failed to load all shards: context canceled'
    proves: The node was stopped while it loaded shards.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/migrator.go @v1.32.5; recording async-replication-heals@1.32.5
    examples:
      match:
        - '{"action":"load_all_shards","level":"error","msg":"failed to load all shards: context canceled","time":"2026-11-23T00:59:35Z"}'
      no-match:
        - '{"action":"load_all_shards","level":"error","msg":"failed to load all shards: open segment: unexpected EOF","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/load-failed
    title: A shard could not be opened
    severity: error
    match:
      - 'Unable to load shard {shard}: {reason:rest}'
      - 'loading shard "{shard}" failed'
      - 'failed to load shard: {reason:rest}'
      - 'unexpected error loading shard'
      - 'Unable to load shard {shard:word}'
    where:
      level:
        - 'error'
        - 'fatal'
    unless: 'context canceled'
    services: [weaviate]
    about:
      - 'init shard "{id}"'
      - 'initializing shard "{shard}" of index "{folder}"'
    proves: This node cannot serve the shard.
    proves-not: 'Why: see the error; that other replicas are affected.'
    source: weaviate/weaviate adapters/repos/db/shard_lazyloader.go, migrator.go @v1.32.5
    examples:
      match:
        - '{"error":"open segment: unexpected EOF","level":"error","msg":"Unable to load shard docs","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"open segment: unexpected EOF","level":"error","msg":"loading shard \"kq3Zp0aB1cDe\" failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"open segment: unexpected EOF","level":"error","msg":"failed to load shard: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"open segment: unexpected EOF","level":"error","msg":"unexpected error loading shard","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"init shard","level":"error","msg":"Unable to load shard kq3Zp0aB1cDe: init shard \"docs_kq3Zp0aB1cDe\": create objects bucket: open /var/lib/weaviate/docs: no such file or directory","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"Completed loading shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/loaded
    title: A shard was opened on a node
    severity: info
    match: 'Completed loading shard {shard} in {time:word}'
    about: ' shard {id} in '
    ends:
      - weaviate/shard/init-panic
      - weaviate/shard/load-all-failed
      - weaviate/shard/load-failed
      - weaviate/shard/reload-failed
      - weaviate/storage/property-lengths-corrupt
      - weaviate/storage/segment-corrupt
      - weaviate/storage/segment-of-shard
      - weaviate/storage/vector-index-unreadable
    proves: This node holds a replica of the shard and has read it from disk.
    proves-not: That it holds all objects.
    source: weaviate/weaviate adapters/repos/db/shard_init.go
    examples:
      match:
        - '{"level":"info","msg":"Completed loading shard article_1baAmaf88PaA in 5.232837ms","time":"2026-11-23T00:25:44Z"}'
      no-match:
        - '{"level":"info","msg":"Created shard docs_abc in 7.1ms","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/missing
    title: A shard is not found on the node that should hold it
    severity: error
    match:
      - 'shard not found "{shard}"'
      - 'local {shard:word} shard not found'
      - 'error: shard not found'
    services: [weaviate]
    proves: The node that was asked does not have the shard that the schema places there.
    proves-not: Whether it is late or lost.
    also:
      - weaviate/replication/peer-error
    check: Run `logtriage cluster` to compare the shards and object counts of the nodes.
    source: weaviate/weaviate adapters/repos/db/index.go @v1.36.0
    examples:
      match:
        - '{"level":"error","msg":"\"172.21.0.3:7947\": status code: 404, error: shard not found \"kq3Zp0aB1cDe\"","op":"broadcast","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"\"172.21.0.3:7947\": local kq3Zp0aB1cDe shard not found","op":"broadcast","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/preload-failed
    title: A vector index was not preloaded
    severity: info
    match:
      - 'preload shard'
      - 'preload vectors aborted'
      - 'prefilled compressed vector cache aborted'
      - 'prefilled compressed vector cache for multivector aborted'
      - 'preload queue: {reason:rest}'
    where:
      level:
        - 'warning'
        - 'error'
    services: [weaviate]
    proves: Searches in this shard are slow at first.
    proves-not: That results are wrong.
    source: weaviate/weaviate adapters/repos/db/shard.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"preload shard","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"preload vectors aborted","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"prefilled compressed vector cache aborted","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"prefilled compressed vector cache for multivector aborted","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"preload queue: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/property-lengths-new
    title: A new shard has no property length file yet
    severity: neutral
    match:
      - match: 'prop len tracker file {path} does not exist, creating new tracker'
        role: noise
        meaning: A new shard is creating its property length file.
    identifies: true
    proves: The file was created for a new shard.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/inverted/new_prop_length_tracker.go; every healthy recording up to 1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"prop len tracker file /var/lib/weaviate/passages/8w3lo2J1TAYY/proplengths does not exist, creating new tracker","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:09Z" level=warning msg="prop len tracker file /var/lib/weaviate/passages/0f0zdx2526mI/proplengths does not exist, creating new tracker"'
      no-match:
        - '{"level":"warning","msg":"Recovered from panic in NewJsonShardMetaData, original error: x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/read-only-on-request
    title: A request made a shard read-only
    severity: info
    match: 'shard status changed'
    where:
      status: '^READONLY$'
      reason: '^manually set by user'
    proves: Somebody set this status through the API.
    proves-not: That it is still so.
    also:
      - weaviate/shard/status-changed
    source: a live server, 1.39.0
    examples:
      match:
        - '{"action":"update_shard_status","class":"Docs","level":"warning","msg":"shard status changed","prev":"READY","reason":"manually set by user","shard":"kq3Zp0aB1cDe","status":"READONLY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"update_shard_status","class":"Docs","level":"warning","msg":"shard status changed","prev":"READONLY","reason":"manually set by user","shard":"kq3Zp0aB1cDe","status":"READY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/load-refused
    title: A shard failed to load for a reason unrelated to its files
    severity: info
    match:
      - 'load shard{}can only be created'
      - 'load shard{}not enabled'
      - 'load shard{}permission denied'
      - 'load shard{}memory pressure'
      - 'load shard{}not enough memory'
      - 'load shard{}cannot allocate memory'
      - 'load shard{}read-only file system'
      - 'load shard{}operation not permitted'
      - 'load shard{}disk quota exceeded'
      - 'load shard{}is a directory'
    services: [weaviate]
    proves: A setting, a permission or the memory keeps the shard from loading.
    proves-not: That other shards are intact.
    also:
      - weaviate/shard/load-failed
      - weaviate/api/dynamic-index-refused
    source: a live server, 1.32.5; the wordings of the signatures for memory and permissions
    examples:
      match:
        - '{"level":"error","msg":"Unable to load shard a: dynamic index: the dynamic index can only be created under async indexing environment","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"Unable to load shard a: unexpected EOF","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/read-only-disk
    title: A shard became read-only because the disk is full
    severity: error
    match: 'shard status changed'
    where:
      status: '^READONLY$'
      shard: '^{shard:word}$'
      class: '^{collection:word}$'
      reason: '^disk usage too high. Set to read-only at {used}%, threshold set to {limit}%'
    versions: '>=1.30.18'
    proves: This shard rejects writes on this node because disk usage exceeded the limit.
    proves-not: That it is still so.
    also:
      - weaviate/shard/read-only
      - weaviate/shard/status-changed
    fix: Free space on the disk or enlarge it. At DISK_USE_READONLY_PERCENTAGE, the shards reject writes.
    source: recording disk-threshold-crossed@1.32.5
    examples:
      match:
        - '{"action":"update_shard_status","class":"Article","level":"warning","msg":"shard status changed","prev":"READY","reason":"disk usage too high. Set to read-only at 30.29%, threshold set to 30.00%","shard":"NcB3u7szYl84","status":"READONLY","time":"2026-11-23T01:17:29Z"}'
      no-match:
        - '{"action":"update_shard_status","class":"Docs","level":"warning","msg":"shard status changed","prev":"READY","reason":"memory usage too high. Set to read-only at 91.00%, threshold set to 90.00%","shard":"a","status":"READONLY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/read-only-for-update
    title: A shard is read-only while its vector index is changed
    severity: info
    match: 'shard status changed'
    where:
      status: '^READONLY$'
      shard: '^{shard:word}$'
      reason:
        - '^UpdateVectorIndexConfig'
        - '^update vector index config'
    versions: '>=1.30.18'
    proves: The settings of the vector index are being changed; the shard is set READY afterwards.
    proves-not: A full disk or lack of memory.
    also:
      - weaviate/shard/status-changed
    source: recording safe-repair-filled@1.32.5
    examples:
      match:
        - '{"action":"update_shard_status","class":"ELYSIA_CONFIG__","level":"warning","msg":"shard status changed","prev":"READY","reason":"UpdateVectorIndexConfig","shard":"ej251gVwvAiC","status":"READONLY","time":"2026-11-23T01:24:12Z"}'
      no-match:
        - '{"action":"update_shard_status","class":"Docs","level":"warning","msg":"shard status changed","prev":"READY","reason":"disk usage too high. Set to read-only at 91.00%, threshold set to 90.00%","shard":"a","status":"READONLY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/read-only-memory
    title: A shard became read-only because memory is low
    severity: error
    match: 'shard status changed'
    where:
      status: '^READONLY$'
      shard: '^{shard:word}$'
      class: '^{collection:word}$'
      reason: '^memory usage too high. Set to read-only at {used}%, threshold set to {limit}%'
    versions: '>=1.30.18'
    proves: This shard rejects writes on this node because the heap exceeded the limit.
    proves-not: That it is still so.
    also:
      - weaviate/shard/read-only
      - weaviate/shard/status-changed
    fix: Give the node more memory, and raise GOMEMLIMIT with it.
    source: weaviate/weaviate adapters/repos/db/resource_use.go @v1.32.5
    examples:
      match:
        - '{"action":"update_shard_status","class":"Docs","level":"warning","msg":"shard status changed","prev":"READY","reason":"memory usage too high. Set to read-only at 91.00%, threshold set to 90.00%","shard":"kq3Zp0aB1cDe","status":"READONLY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"update_shard_status","class":"Docs","level":"warning","msg":"shard status changed","prev":"READY","reason":"disk usage too high. Set to read-only at 91.00%, threshold set to 90.00%","shard":"a","status":"READONLY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/read-only
    title: A shard became read-only
    severity: error
    match: 'shard status changed'
    where:
      status: '^READONLY$'
      shard: '^{shard:word}$'
      class: '^{collection:word}$'
      reason: '{reason:rest}'
    unless:
      - 'UpdateVectorIndexConfig'
      - 'update vector index config'
      - 'manually set by user'
    versions: '>=1.30.18'
    proves: This shard rejects writes on this node from this moment on.
    proves-not: Why, beyond the reason in the line; that it is still so.
    also:
      - weaviate/shard/read-only-disk
      - weaviate/shard/status-changed
    source: recording disk-threshold-crossed@1.32.5
    examples:
      match:
        - '{"action":"update_shard_status","class":"Article","level":"warning","msg":"shard status changed","prev":"READY","reason":"disk usage too high. Set to read-only at 30.29%, threshold set to 30.00%","shard":"NcB3u7szYl84","status":"READONLY","time":"2026-11-23T01:17:29Z"}'
      no-match:
        - '{"action":"update_shard_status","level":"debug","msg":"shard status changed","prev":"LOADING","reason":"notify ready","shard":"a","status":"READY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/ready
    shows: ready
    title: A shard is ready again
    severity: info
    match: 'shard status changed'
    where:
      status: '^READY$'
      prev: '^READONLY$'
      shard: '^{shard:word}$'
    versions: '>=1.30.18'
    ends:
      - weaviate/shard/read-only
    proves: This shard accepts writes on this node again.
    proves-not: That it holds everything that its replicas hold.
    also:
      - weaviate/shard/status-changed
    source: weaviate/weaviate adapters/repos/db/shard_status.go @v1.32.5
    examples:
      match:
        - '{"action":"update_shard_status","class":"Docs","level":"debug","msg":"shard status changed","prev":"READONLY","reason":"manually set by user","shard":"abc","status":"READY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"update_shard_status","level":"warning","msg":"shard status changed","prev":"READY","reason":"disk usage too high","shard":"a","status":"READONLY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/reload-failed
    title: A collection could not be opened after its schema arrived
    severity: error
    match: 'failed to reload local index'
    where:
      index: '^{collection:word}$'
    identifies: true
    about:
      - 'init shard "{id}"'
      - 'initializing shard "{shard}" of index "{folder}"'
    proves: This node has the schema of the collection and could not open its data.
    proves-not: That other replicas are affected.
    also:
      - weaviate/storage/segment-corrupt
      - weaviate/storage/segment-of-shard
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate cluster/schema @v1.39.0; recording segment-corrupt@1.39.0
    examples:
      match:
        - '{"error":"add missing class Article during update index: create index: init shard MNgIVAsEaNMk of index article: init shard \"article_MNgIVAsEaNMk\": init shard \"article_MNgIVAsEaNMk\": create objects bucket: init disk segments: init segment /var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db: unexpected error loading segment \"/var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db\": runtime error: slice bounds out of range [:29649] with capacity 14523","index":"Article","level":"error","msg":"failed to reload local index","time":"2026-11-23T00:57:41Z"}'
      no-match:
        - '{"index":"Docs","level":"info","msg":"reload local index","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/reloaded
    title: A collection was opened after its schema arrived
    severity: neutral
    match:
      - 'reload local index'
      - 'reload local db: update schema ...'
    where:
      level: 'info'
    identifies: true
    proves: The node opens a collection of its schema.
    proves-not: A fault.
    source: weaviate/weaviate cluster/schema @v1.27.0
    examples:
      match:
        - '{"index":"Article","level":"info","msg":"reload local index","time":"2026-11-23T00:25:43Z"}'
        - '{"level":"info","msg":"reload local db: update schema ...","time":"2026-11-23T00:25:43Z"}'
      no-match:
        - '{"error":"x","index":"Docs","level":"error","msg":"failed to reload local index","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/shutdown-failed
    title: A shard could not be closed cleanly
    severity: error
    match:
      - 'teardown failed mid-way; torn shard retained'
      - 'shutdown failed; live shard restored'
    proves: The shard is not usable, or still open, until the node restarts.
    proves-not: That data is lost.
    check: Read the reason in the line. If the stop ran out of time, raise stop_grace_period.
    source: weaviate/weaviate adapters/repos/db/shard_shutdown.go @v1.39.0
    examples:
      match:
        - '{"action":"shard_shutdown","level":"error","msg":"teardown failed mid-way; torn shard retained","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"shard_shutdown","level":"error","msg":"shutdown failed; live shard restored","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/status-change-failed
    title: A shard could not change its status
    severity: warning
    match:
      - 'shard status change failed'
      - 'failed to set to READY'
    proves: The shard keeps its former status, which may be READONLY.
    proves-not: Which status it has.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/shard_status.go @v1.36.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"shard status change failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to set to READY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/status-changed
    title: A shard changed its status
    severity: info
    match: 'shard status changed'
    where:
      status: '^{status:word}$'
      shard: '^{shard:word}$'
      prev: '^{previous:word}$'
    versions: '>=1.30.18'
    identifies: true
    proves: The status of this shard on this node changed as told.
    proves-not: That the change lasts.
    source: weaviate/weaviate adapters/repos/db/shard_status.go @v1.32.5
    examples:
      match:
        - '{"action":"update_shard_status","class":"Article","level":"debug","msg":"shard status changed","prev":"LOADING","reason":"notify ready","shard":"1baAmaf88PaA","status":"READY","time":"2026-11-23T00:25:31Z"}'
      no-match:
        - '{"action":"startup","level":"debug","msg":"shard=abc is ready","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/stop-failed
    title: A shard could not be closed
    severity: warning
    match:
      - 'failed to shutdown store'
      - 'deferred shutdown on last reference release failed'
      - 'shutdown shard during update index'
      - 'best-effort store shutdown during shard drop failed'
      - 'cannot shutdown shard'
    services: [weaviate]
    proves: Closing a shard failed; its next start reads its logs.
    proves-not: That data is lost.
    check: Read the reason in the line. If the stop ran out of time, raise stop_grace_period.
    source: weaviate/weaviate adapters/repos/db/shard.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to shutdown store","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"deferred shutdown on last reference release failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"shutdown shard during update index","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"best-effort store shutdown during shard drop failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"cannot shutdown shard","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/shard/write-refused-read-only
    title: A write was refused because a shard is read-only
    severity: error
    match:
      - 'store is read-only due to: {reason:rest}'
      - 'store is read-only'
      - '": read only "{shard}"'
    unless:
      - '"msg":"shard status changed"'
      - 'update_shard_status'
    proves: The shard rejects writes on the node that answered.
    proves-not: Why, where no reason is given.
    also:
      - weaviate/api/request-failed
      - weaviate/replication/peer-error
    source: weaviate/weaviate entities/storagestate/status.go; recording disk-threshold-crossed@1.32.5
    examples:
      match:
        - '{"level":"error","msg":"\"192.168.208.3:7103\": read only \"GkLM84dasszW\": \u003cnil\u003e","op":"broadcast","time":"2026-11-23T01:17:29Z"}'
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"put object: store is read-only due to: disk usage too high. Set to read-only at 2026-01-01","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"warning","msg":"shard status changed","status":"READONLY","time":"2026-01-02T03:04:05Z"}'
