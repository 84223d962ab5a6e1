product: weaviate
rules:
  - id: weaviate/memory/batch-refused
    title: A batch was refused for lack of memory
    severity: error
    match: 'memory pressure: cannot process batch'
    proves: The heap is close to GOMEMLIMIT, and a batch was refused.
    proves-not: That objects already stored are affected.
    source: weaviate/weaviate adapters/repos/db/batch.go @v1.32.5
    examples:
      match:
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot process batch","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"memory pressure: cannot process add object","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/cache-skipped
    title: A vector was not cached for lack of memory
    severity: warning
    match: 'cannot load vector into cache due to memory pressure'
    proves: Searches read vectors from disk and are slow.
    proves-not: That results are wrong.
    fix: Give the node more memory, and raise GOMEMLIMIT with it.
    source: weaviate/weaviate adapters/repos/db/vector/cache/sharded_lock_cache.go @v1.32.5
    examples:
      match:
        - '{"action":"vector_cache_miss","level":"warning","msg":"cannot load vector into cache due to memory pressure","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/import-paused
    title: A batch stream was slowed down for lack of memory
    severity: warning
    match:
      - 'receive error due to memory pressure: {reason:rest}'
      - 'memory allocation check failed before pushing to processing queue: {reason:rest}'
    versions: '>=1.36.0'
    proves: The import is faster than the memory of the node allows.
    proves-not: 'That objects are lost: the client is asked to send again.'
    source: weaviate/weaviate adapters/handlers/grpc/v1/batch/stream.go @v1.36.0
    examples:
      match:
        - '{"level":"warning","msg":"receive error due to memory pressure: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"memory allocation check failed before pushing to processing queue: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/maintenance-skipped
    title: Maintenance was skipped for lack of memory
    severity: warning
    match:
      - 'skipping compaction due to memory pressure'
      - 'skipping hnsw cleanup due to memory pressure'
      - 'skipping cleanup due to memory pressure'
      - 'skipping hnsw condensing due to memory pressure'
      - 'skipping hnsw snapshot due to memory pressure'
    proves: Segments or logs pile up because the heap is close to GOMEMLIMIT.
    proves-not: That data is lost.
    fix: Give the node more memory, and raise GOMEMLIMIT with it.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group_compaction.go @v1.32.5
    examples:
      match:
        - '{"action":"lsm_compaction","level":"warning","msg":"skipping compaction due to memory pressure","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"lsm_compaction","level":"warning","msg":"skipping hnsw cleanup due to memory pressure","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"lsm_compaction","level":"warning","msg":"skipping cleanup due to memory pressure","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"lsm_compaction","level":"warning","msg":"skipping hnsw condensing due to memory pressure","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"lsm_compaction","level":"warning","msg":"skipping hnsw snapshot due to memory pressure","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/mappings-exhausted
    title: The limit of memory mappings is reached
    severity: error
    match: 'not enough memory mappings'
    proves: The process uses most of vm.max_map_count, so shards are not loaded and segments not merged.
    proves-not: That memory itself is short.
    also:
      - weaviate/memory/shard-refused
      - weaviate/shard/load-failed
      - weaviate/shard/load-refused
    source: weaviate/weaviate entities/errors/transient.go @v1.32.5
    examples:
      match:
        - '{"error":"memory pressure: cannot load shard: not enough memory mappings","level":"error","msg":"Unable to load shard kq3Zp0aB1cDe","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot process batch","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/object-refused
    title: A write was refused for lack of memory
    severity: error
    match:
      - 'memory pressure: cannot process add object'
      - 'memory pressure: cannot process patch object'
      - 'memory pressure: cannot process update object'
      - 'memory pressure: cannot process delete object'
    proves: The heap is close to GOMEMLIMIT, and a write was refused.
    proves-not: That objects already stored are affected.
    source: weaviate/weaviate usecases/objects/add.go @v1.32.5
    examples:
      match:
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot process add object","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot process patch object","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot process update object","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot process delete object","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"memory pressure: cannot process batch","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/set-readonly
    title: Memory usage exceeded the limit at which shards become read-only
    severity: warning
    match: 'Set READONLY, memory usage currently at {used}%, threshold set to {limit}%'
    identifies: true
    proves: The heap was above MEMORY_READONLY_PERCENTAGE of GOMEMLIMIT at this moment.
    proves-not: 'That any shard is read-only: only shards loaded at that moment are touched.'
    source: weaviate/weaviate adapters/repos/db/resource_use.go
    examples:
      match:
        - '{"action":"set_shard_read_only","level":"warning","msg":"Set READONLY, memory usage currently at 93.10%, threshold set to 80.00%","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"set_shard_read_only","level":"warning","msg":"Set READONLY, disk usage currently at 91.00%, threshold set to 90.00%","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/shard-refused
    title: A shard could not be opened for lack of memory
    severity: error
    match:
      - 'memory pressure: cannot load shard'
      - 'memory pressure: cannot init shard'
    proves: The shard stays closed on this node until memory is free.
    proves-not: That its data is damaged.
    source: weaviate/weaviate adapters/repos/db/shard_lazyloader.go @v1.32.5
    examples:
      match:
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot load shard","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"not enough memory","level":"error","msg":"memory pressure: cannot init shard","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"memory pressure: cannot process batch","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/memory/usage-high
    title: The heap exceeded the warning limit
    severity: warning
    match: 'memory usage currently at {used}%, threshold set to {limit}%'
    unless: 'Set READONLY'
    identifies: true
    proves: The live heap is above MEMORY_WARNING_PERCENTAGE of GOMEMLIMIT.
    proves-not: That memory runs out.
    fix: Give the node more memory, and raise GOMEMLIMIT with it.
    source: weaviate/weaviate adapters/repos/db/resource_use.go
    examples:
      match:
        - '{"action":"read_memory_use","level":"warning","msg":"memory usage currently at 93.10%, threshold set to 80.00%","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"read_disk_use","level":"warning","msg":"disk usage currently at 81.00%, threshold set to 80.00%","time":"2026-01-02T03:04:05Z"}'
