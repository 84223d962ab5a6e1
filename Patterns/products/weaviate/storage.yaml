product: weaviate
rules:
  - id: weaviate/storage/bucket-open-failed
    title: A store of a shard could not be opened
    severity: error
    match: 'unexpected error loading shard'
    where:
      action: '^lsm_create_or_load_bucket$'
    proves: The shard is down on this node.
    proves-not: 'Why: see the error.'
    also:
      - weaviate/shard/load-failed
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate adapters/repos/db/lsmkv/store.go @v1.32.5
    examples:
      match:
        - '{"action":"lsm_create_or_load_bucket","level":"error","msg":"unexpected error loading shard","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/cache-prefill-failed
    title: The vector cache of a shard could not be filled
    severity: warning
    match: 'prefill vector cache'
    where:
      level: 'error'
    proves: Searches read vectors from disk at first.
    proves-not: That results are wrong.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/startup.go @v1.32.5
    examples:
      match:
        - '{"error":"context canceled","level":"error","msg":"prefill vector cache","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"waiting for vector cache prefill to complete","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/cache-prefilled
    title: The vector cache of a shard was filled, or is filled in the background
    severity: neutral
    match:
      - 'prefilled vector cache'
      - 'waiting for vector cache prefill to complete'
      - 'not waiting for vector cache prefill, running in background'
    identifies: true
    proves: Searches in this shard are fast from then on.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/startup.go @v1.32.5
    examples:
      match:
        - '{"action":"hnsw_vector_cache_prefill","count":1000,"index_id":"main","level":"info","limit":1000000000000,"msg":"prefilled vector cache","time":"2026-11-23T01:47:55Z","took":49263}'
        - 'time="2026-11-23T01:52:09Z" level=info msg="prefilled vector cache" action=hnsw_vector_cache_prefill count=1000 index_id=main limit=1000000000000 took="300.185µs"'
        - '{"action":"hnsw_prefill_cache_sync","class":"LocalOnly","level":"info","msg":"waiting for vector cache prefill to complete","shard":"tiUR6zLvO1AD","targetVector":"","time":"2026-11-23T00:47:05Z","wait_for_cache_prefill":true}'
        - '{"action":"hnsw_prefill_cache_async","level":"info","msg":"not waiting for vector cache prefill, running in background","time":"2026-11-23T01:47:55Z","wait_for_cache_prefill":false}'
        - 'time="2026-11-23T01:52:09Z" level=info msg="not waiting for vector cache prefill, running in background" action=hnsw_prefill_cache_async wait_for_cache_prefill=false'
      no-match:
        - '{"error":"x","level":"error","msg":"prefill vector cache","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/cleanup-failed
    title: Cleaning a store failed
    severity: warning
    match:
      - 'cleanup failed'
      - 'periodical drop failed'
    where:
      action:
        - '^lsm_cleanup$'
        - '^lsm_compaction$'
        - '^lsm_'
    proves: Old data of a store is not removed.
    proves-not: That live data is affected.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group.go @v1.36.0
    examples:
      match:
        - '{"action":"lsm_cleanup","error":"unexpected EOF","level":"error","msg":"cleanup failed","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"lsm_cleanup","error":"unexpected EOF","level":"error","msg":"periodical drop failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/commit-log-corrupt
    title: The log of a vector index has invalid entries
    severity: error
    match:
      - 'unrecognized commit type {type:int}'
      - 'exceeds maximum {maximum:int}, skipping corrupt'
      - 'exceeds maxNodeID {maximum:int}, skipping corrupt'
      - 'likely corrupt WAL data'
    proves: Parts of the vector index were skipped as damaged.
    proves-not: That the objects are lost.
    replaces-data: true
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/compact @v1.39.0
    examples:
      match:
        - '{"action":"hnsw_skip_corrupt_commit","level":"error","msg":"unrecognized commit type 3","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_skip_corrupt_commit","level":"error","msg":"exceeds maximum 3, skipping corrupt","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_skip_corrupt_commit","level":"error","msg":"exceeds maxNodeID 3, skipping corrupt","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_skip_corrupt_commit","level":"error","msg":"likely corrupt WAL data","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"unrecognized commit type 7: no space left on device"}'
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/commit-log-file-left
    title: A log file of a vector index could not be closed or removed
    severity: info
    match:
      - 'failed to close rotated-out commit log file'
      - 'failed to prune empty raw commit log files'
      - 'failed to remove empty raw commit log file'
    proves: A file that is no longer needed is still there.
    proves-not: That vectors are lost.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/commit_logger.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"failed to close rotated-out commit log file","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to prune empty raw commit log files","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to remove empty raw commit log file","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/commit-log-maintenance-failed
    title: Maintenance of a vector index log failed
    severity: error
    match:
      - 'hnsw commit log maintenance failed'
      - 'hnsw commit log maintenance ({step}) failed'
    proves: The log of this vector index grows, and the next start is slow.
    proves-not: That vectors are lost.
    also:
      - weaviate/runtime/too-many-files
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/commit_logger.go
    examples:
      match:
        - '{"action":"hnsw_commit_log_maintenance","error":"too many open files","level":"error","msg":"hnsw commit log maintenance failed","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_commit_log_maintenance","error":"too many open files","level":"error","msg":"hnsw commit log maintenance (docs) failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/commit-log-switch-failed
    title: The log of a vector index could not be switched
    severity: error
    match: 'hnsw commit log switch failed'
    proves: A new log file could not be created.
    proves-not: 'Why: see the error.'
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/commit_logger.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"hnsw commit log switch failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/commit-log-truncated
    title: The log of a vector index was truncated to its readable part
    severity: warning
    match:
      - 'WAL file truncated - recovering from crash: {reason:rest}'
      - 'corrupt compacted commit log segment - truncating to last valid record and recovering: {reason:rest}'
    versions: '>=1.39.0'
    proves: The end of this log could not be read, and some vectors may not be found.
    proves-not: That the objects are lost.
    check: Run `logtriage cluster verify` to see whether vector searches still find the stored objects.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/compact/loader.go @v1.39.0
    examples:
      match:
        - '{"action":"hnsw_loader","level":"warning","msg":"WAL file truncated - recovering from crash: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_loader","level":"warning","msg":"corrupt compacted commit log segment - truncating to last valid record and recovering: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/compaction-cycles
    title: Maintenance cycles start or stop
    severity: neutral
    match:
      - 'cycle manager started'
      - 'cycle manager stopped'
      - 'cycle manager not started, already running'
    where:
      action: '^cyclemanager$'
    identifies: true
    proves: Background maintenance of a store started or stopped.
    proves-not: A fault.
    source: weaviate/weaviate entities/cyclemanager @v1.32.5
    examples:
      match:
        - '{"action":"cyclemanager","level":"info","msg":"cycle manager started","name":"madewithoutthree/vector/commit_logger","time":"2026-11-23T00:47:49Z"}'
        - '{"action":"cyclemanager","level":"info","msg":"cycle manager stopped","name":"localonly/vector/tombstone_cleanup","time":"2026-11-23T00:47:04Z"}'
        - '{"action":"cyclemanager","level":"info","msg":"cycle manager not started, already running","name":"madewithoutthree/vector/commit_logger","time":"2026-11-23T00:47:49Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/compaction-failed
    title: Merging segments failed
    severity: error
    match: 'compaction failed'
    where:
      action: '^lsm_compaction'
    services: [weaviate]
    proves: Files of this bucket are not merged; disk usage and search time grow.
    proves-not: That data is lost.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group.go
    examples:
      match:
        - '{"action":"lsm_compaction","error":"no such file","level":"error","msg":"compaction failed","path":"/var/lib/weaviate/docs/a/lsm/objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"lsm_compaction","level":"warning","msg":"compaction halted due to shard READONLY status","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/compressed-vector-odd
    title: A compressed vector has an unexpected length
    severity: warning
    match: 'skipping compressed vector with unexpected length'
    proves: The vector was left out of the cache.
    proves-not: That the object is lost.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/vector/compressionhelpers/parallel_iterator.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"skipping compressed vector with unexpected length","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/compression-failed
    title: A vector index could not be compressed
    severity: error
    match: 'vector compression failed'
    proves: The collection stays uncompressed.
    proves-not: That vectors are lost.
    check: Read the reason in the line, and start the operation again once it is resolved.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/config_update.go @v1.34.0
    examples:
      match:
        - '{"action":"compress","error":"x","level":"error","msg":"vector compression failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/delete-failed
    title: A file that is no longer needed could not be removed
    severity: warning
    match: 'failed to delete file already marked for deletion'
    proves: Disk space is not given back.
    proves-not: That data is lost.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group.go @v1.32.5
    examples:
      match:
        - '{"action":"lsm_segment_init_deleted_previously_marked_files","level":"error","msg":"failed to delete file already marked for deletion","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/flat-index-metadata
    title: A flat vector index could not read its metadata
    severity: warning
    match:
      - 'flat index unable to'
      - 'could not persist RQ data'
      - 'could not create quantizer'
    proves: Searches may be slow or incomplete in this index.
    proves-not: That objects are lost.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/vector/flat/metadata.go @v1.36.0
    examples:
      match:
        - '{"level":"warning","msg":"flat index unable to","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not persist RQ data","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not create quantizer","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/flush-failed
    title: Flushing a memtable failed
    severity: error
    match: 'flush and switch failed'
    proves: Newly written data is in memory and in the log only.
    proves-not: That data is lost already.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket.go
    examples:
      match:
        - '{"action":"lsm_memtable_flush","error":"no such file","level":"error","msg":"flush and switch failed","path":"/var/lib/weaviate/docs/a/lsm/objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"lsm_memtable_flush","level":"warning","msg":"flush halted due to shard READONLY status","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/hierarchical-migration
    title: The data directory is migrated to the current layout
    severity: neutral
    match: 'fs migration took {time:word}'
    proves: The check of the directory layout has ended.
    proves-not: That anything was moved.
    source: weaviate/weaviate adapters/repos/db/fs_migration @v1.32.5; debug level only
    examples:
      match:
        - '{"action":"hierarchical_fs_migration","level":"debug","msg":"fs migration took 239.375µs\n","time":"2026-11-23T00:25:27Z"}'
        - 'time="2026-11-23T01:52:02Z" level=debug msg="fs migration took 295.969µs\n" action=hierarchical_fs_migration'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/index-batch-discarded
    title: Vectors could not be indexed and were skipped
    severity: error
    match:
      - 'permanent errors detected, discarding batch'
      - 'permanent errors, discarding the failed tasks'
    versions: '>=1.35.0'
    proves: The logged number of objects are stored, but vector searches do not find them.
    proves-not: Which objects they are.
    check: Run `logtriage cluster verify` to see whether vector searches still find the stored objects.
    source: weaviate/weaviate adapters/repos/db/queue/worker.go @v1.35.0 and @v1.41.3
    examples:
      match:
        - '{"error":"x","failed":3,"level":"error","msg":"permanent errors detected, discarding batch","time":"2026-01-02T03:04:05Z"}'
        - '{"failed":3,"level":"error","msg":"permanent errors, discarding the failed tasks: x","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/index-batch-retried
    title: Indexing vectors failed and is retried
    severity: warning
    match:
      - 'recoverable errors detected, retrying batch in {time:word}'
      - 'transient errors detected, retrying batch in {time:word}'
      - 'failed to index vectors, retrying in {time:word}'
      - 'recoverable error, the batch will be retried'
    proves: The queue of vectors is stalled for now.
    proves-not: That vectors are lost.
    also:
      - weaviate/shard/write-refused-read-only
    check: The work is tried again by itself. If the line keeps coming, resolve the reason that it gives.
    source: weaviate/weaviate adapters/repos/db/queue/worker.go @v1.39.0
    examples:
      match:
        - '{"error":"store is read-only","level":"warning","msg":"recoverable errors detected, retrying batch in docs","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"store is read-only","level":"warning","msg":"transient errors detected, retrying batch in docs","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"store is read-only","level":"warning","msg":"failed to index vectors, retrying in docs","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"recoverable error, the batch will be retried: store is read-only","tasks":3,"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/index-queue-corrupt
    title: The queue of vectors to index is damaged
    severity: error
    match:
      - 'queue ended abruptly, some elements may not have been recovered'
      - 'chunk is truncated or corrupt, quarantined it'
      - 'chunk file is missing, its {:int} records are lost'
      - 'corrupt chunk file is missing, nothing to quarantine'
    proves: Some vectors were stored and never indexed.
    proves-not: Which ones.
    check: Run `logtriage cluster verify` to see whether vector searches still find the stored objects.
    source: weaviate/weaviate adapters/repos/db/queue/queue.go @v1.32.5
    examples:
      match:
        - '{"action":"queue_log_corruption","level":"error","msg":"queue ended abruptly, some elements may not have been recovered","time":"2026-01-02T03:04:05Z"}'
        - '{"file":"/var/lib/weaviate/a/b/main.queue.d/chunk-1.bin","level":"error","msg":"chunk file is missing, its 500 records are lost","time":"2026-01-02T03:04:05Z"}'
        - '{"file":"/var/lib/weaviate/a/b/main.queue.d/chunk-1.bin","level":"error","msg":"corrupt chunk file is missing, nothing to quarantine: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"queue_log_corruption","level":"error","msg":"chunk is truncated or corrupt, quarantined it","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/index-queue-failed
    title: The queue of vectors to index has a problem
    severity: warning
    match:
      - 'failed to close queue'
      - 'failed to remove chunk'
      - 'failed to quarantine corrupt chunk'
      - 'failed to process task, discarding'
      - 'recovered from panic while executing batch'
      - 'failed to schedule queue'
      - 'failed to close chunk file'
    services: [weaviate]
    proves: Some vectors may be indexed late or not at all.
    proves-not: That objects are lost.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/queue/queue.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to close queue","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to remove chunk","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to quarantine corrupt chunk","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to process task, discarding","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"recovered from panic while executing batch","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to schedule queue","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to close chunk file","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/index-queue-header-corrupt
    title: A part of the queue of vectors to index is unreadable
    severity: error
    match:
      - 'quarantined chunk with unreadable header, its tasks are lost'
      - 'removed chunk with incomplete header'
      - 'chunk header claims {records:int} records'
    versions: '>=1.38.0'
    proves: Vectors of this part were stored and never indexed.
    proves-not: Which ones.
    check: Run `logtriage cluster verify` to see whether vector searches still find the stored objects.
    source: weaviate/weaviate adapters/repos/db/queue/queue.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"quarantined chunk with unreadable header, its tasks are lost","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"removed chunk with incomplete header","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"chunk header claims 3 records","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/index-restored
    title: A vector index was read from disk
    severity: neutral
    match:
      - 'restored data from disk'
      - 'no snapshot found, loading from commit log'
      - 'snapshots disabled, loading from commit log'
    where:
      action: '^restore_from_disk$'
    identifies: true
    proves: The vector index of a shard is open.
    proves-not: That it is complete.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/startup.go @v1.32.5
    examples:
      match:
        - '{"action":"restore_from_disk","duration":"2.264018ms","level":"info","msg":"restored data from disk","time":"2026-11-23T01:47:55Z"}'
        - '{"action":"restore_from_disk","class":"ELYSIA_CONFIG__","level":"info","msg":"no snapshot found, loading from commit log","shard":"GouIFydyAs9z","targetVector":"","time":"2026-11-23T00:33:49Z"}'
        - '{"action":"restore_from_disk","level":"info","msg":"snapshots disabled, loading from commit log","time":"2026-11-23T01:47:55Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/keyword-index-odd
    title: Keyword search left out entries that it could not read
    severity: warning
    match:
      - 'Skipping pair in BM25'
      - 'Recovered from panic in wandBlock'
      - 'Recovered from panic in CreateDiskTerm'
    proves: Single entries of the inverted index are damaged or of another version.
    proves-not: That objects are lost.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/inverted/bm25_searcher.go
    examples:
      match:
        - '{"level":"warning","msg":"Skipping pair in BM25","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"Recovered from panic in wandBlock","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"Recovered from panic in CreateDiskTerm","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/maintenance-waits
    title: Maintenance waits for long requests
    severity: info
    match:
      - 'still waiting for segments to reach refcount=0 (waited {seconds}s so far)'
      - 'still delaying flush to wait for writers to finish (waited {seconds}s so far)'
    proves: A long read or write holds up the merging or writing of files.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group_compaction.go @v1.34.0
    examples:
      match:
        - '{"level":"warning","msg":"still waiting for segments to reach refcount=0 (waited docss so far)","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"still delaying flush to wait for writers to finish (waited docss so far)","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/partial-segment-discarded
    title: A half-written segment was dropped in favour of its log
    severity: info
    match:
      - 'iscarded (partially written) LSM segment'
      - 'ignored (partially written) LSM compacted segment'
    proves: The process had been killed while it wrote a segment; the log still has the data.
    proves-not: That anything is lost.
    source: weaviate/weaviate adapters/repos/db/lsmkv/segment_group.go
    examples:
      match:
        - '{"action":"lsm_segment_init","level":"info","msg":"discarded (partially written) LSM segment, because an active WAL for the same segment was found. A recovery from the WAL will follow.","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/property-lengths-corrupt
    title: The property length file of a shard is damaged
    severity: warning
    match:
      - 'Recovered from panic in NewJsonShardMetaData, original error: {reason:rest}'
      - 'failed sanity check, empty prop len tracker file {path:word} has length 0'
      - 'convert old property length tracker'
      - 'read property length tracker file:{reason:rest}'
    about: 'init shard "{id}"'
    proves: 'The file could not be read: the weights of keyword searches are reset, or the shard does not load.'
    proves-not: That objects are lost.
    replaces-data: true
    source: weaviate/weaviate adapters/repos/db/inverted/new_prop_length_tracker.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"Recovered from panic in NewJsonShardMetaData, original error: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed sanity check, empty prop len tracker file docs has length 0","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"convert old property length tracker","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"read property length tracker file:context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"Recovered from panic in NewJsonShardMetaData, original error: permission denied"}'
        - '{"level":"warning","msg":"prop len tracker file /x/proplengths does not exist, creating new tracker","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/recount-failed
    title: Counting property lengths failed
    severity: warning
    match:
      - 'could not add prop lengths'
      - 'could not clear prop lengths'
      - 'could not flush prop lengths'
      - 'could not subtract prop lengths'
      - 'could not analyze object'
    proves: The weights of keyword searches may be off.
    proves-not: That objects are lost.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/migrator.go
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"could not add prop lengths","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not clear prop lengths","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not flush prop lengths","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not subtract prop lengths","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"could not analyze object","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/reindex-audit
    title: A node checked for leftovers of earlier re-indexing
    severity: neutral
    match: 'reindex orphan audit: complete'
    identifies: true
    proves: The check has ended; the counts tell what it found.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/reindex @v1.39.0
    examples:
      match:
        - '{"action":"reindex_orphan_audit","failed_dirs":0,"level":"info","msg":"reindex orphan audit: complete (status=ran scanned=2 orphans=0 cleaned=0 failed=0)","orphans_cleaned":0,"orphans_found":0,"scanned_count":2,"status":"ran","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/reindex-failed
    title: Rebuilding an inverted index failed
    severity: error
    match:
      - 'failed reindexing'
      - 'failed filterable indexing on index'
      - 'failed filterable indexing on shard'
      - 'failed missing text filterable task'
      - 'failed init missing text filterable task'
    services: [weaviate]
    proves: The index stays in its former form.
    proves-not: That objects are lost.
    check: Read the reason in the line, and start the operation again once it is resolved.
    source: weaviate/weaviate adapters/repos/db/migrator.go
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed reindexing","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed filterable indexing on index","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed filterable indexing on shard","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed missing text filterable task","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed init missing text filterable task","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/reindex-problem
    title: Re-indexing a property has a problem
    severity: warning
    match:
      - 'reindex provider: {reason:rest}'
      - 'reindex recovery: {reason:rest}'
      - 'reindex orphan audit: {reason:rest}'
      - 'runtime swap: {reason:rest}'
      - 'searchable-blockmax repair: {reason:rest}'
      - 'drop-vector reconcile: {reason:rest}'
    where:
      level:
        - 'warning'
        - 'error'
    unless: 'unknown command type'
    versions: '>=1.36.0'
    proves: A step of rebuilding an index was skipped or failed, and is retried.
    proves-not: That objects are lost.
    check: The work is tried again by itself. If the line keeps coming, resolve the reason that it gives.
    source: weaviate/weaviate adapters/repos/db/reindex_provider.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"reindex provider: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"reindex recovery: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"reindex orphan audit: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"runtime swap: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"searchable-blockmax repair: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"drop-vector reconcile: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"reindex orphan audit: complete (status=ran scanned=0 orphans=0 cleaned=0 failed=0)","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/reindexing
    title: An inverted index is rebuilt
    severity: info
    match:
      - 'About to start inverted reindexing, this may take a while'
      - 'Reindexing inverted indexes'
    proves: The node reads all objects; it is slow until it has finished.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/migrator.go
    examples:
      match:
        - '{"level":"info","msg":"About to start inverted reindexing, this may take a while","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"Reindexing inverted indexes","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/rescore-failed
    title: A search could not compute a score
    severity: warning
    match:
      - 'could not rescore node'
      - 'could not compute score for docID'
    proves: A vector was not found while a search ran.
    proves-not: That objects are lost.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/search.go
    examples:
      match:
        - '{"level":"warning","msg":"could not rescore node","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"could not compute score for docID","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/segment-corrupt
    title: A segment file of a shard is damaged
    severity: error
    match:
      - 'unexpected error loading segment "{path}": {reason:rest}'
      - 'init segment {path}: {reason:rest}'
      - 'read segment file checksum: {reason:rest}'
    where:
      level:
        - 'error'
        - 'fatal'
        - 'warning'
    unless:
      - 'too many open files'
      - 'permission denied'
      - 'cannot allocate memory'
      - 'memory mappings'
      - 'no such file'
      - 'no space left'
      - 'read-only file system'
      - 'context canceled'
      - 'unsupported version'
    about: 'init shard "{id}"'
    proves: This file cannot be read, so its shard does not load on this node.
    proves-not: That other replicas of the shard are damaged.
    also:
      - weaviate/shard/load-failed
      - weaviate/shard/reload-failed
    replaces-data: true
    source: recording segment-corrupt@1.39.0
    examples:
      match:
        - '{"error":"add missing class Article during update index: create index: init shard MNgIVAsEaNMk of index article: init shard \"article_MNgIVAsEaNMk\": init shard \"article_MNgIVAsEaNMk\": create objects bucket: init disk segments: init segment /var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db: unexpected error loading segment \"/var/lib/weaviate/article/MNgIVAsEaNMk/lsm/objects/segment-1795395451724531472.l0.s0.db\": runtime error: slice bounds out of range [:29649] with capacity 14523","index":"Article","level":"error","msg":"failed to reload local index","time":"2026-11-23T00:57:41Z"}'
        - '{"level":"error","msg":"Unable to load shard kq3Zp0aB1cDe: init shard \"docs_kq3Zp0aB1cDe\": create objects bucket: init disk segments: init segment /var/lib/weaviate/docs/kq3Zp0aB1cDe/lsm/objects/segment-1.db: parse header: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"read segment file checksum: EOF","level":"error","msg":"Unable to load shard kq3Zp0aB1cDe","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"unexpected error loading segment \"/data/main.db\": no space left on device"}'
        - '{"action":"hnsw_load_commit_log_corruption","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/segment-metadata-unreadable
    title: An auxiliary file of a segment could not be read
    severity: info
    match:
      - 'failed to read .cna file'
      - 'failed to read .metadata file'
    proves: A count or filter is rebuilt from the segment.
    proves-not: That data is lost.
    source: weaviate/weaviate adapters/repos/db/index.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"failed to read .cna file","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to read .metadata file","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/segment-of-shard
    title: A shard cannot be opened because one of its segment files is damaged
    severity: error
    match: 'init shard "{index:word}": create {bucket}init segment {path:path}: '
    unless:
      - 'too many open files'
      - 'permission denied'
    about: 'init shard "{id}"'
    proves: This shard stays closed on this node while the file is there.
    proves-not: 'That objects are lost: another node may hold the shard too.'
    also:
      - weaviate/storage/segment-corrupt
      - weaviate/shard/load-failed
    source: recordings segment-corrupt@1.39.0, healed-segment@1.32.5
    examples:
      match:
        - '{"error":"init shard \"docs_x1\": init shard \"docs_x1\": create objects bucket: init disk segments: init segment /data/docs/x1/lsm/objects/segment-1.db: unexpected error loading segment","level":"error","msg":"Unable to load shard x1: init shard \"docs_x1\"","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"init shard \"docs_x1\": context canceled","level":"error","msg":"Unable to load shard x1","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/snapshot-discarded
    title: An unreadable vector index snapshot was removed
    severity: warning
    match:
      - 'checkpoints file not found or corrupted, removing snapshot files'
      - 'error while reading snapshot, removing snapshot files'
      - 'snapshot file not found or corrupted, removing snapshot files'
      - 'snapshot can not be read, cleanup'
    proves: The index is read from its log instead; the start is slow.
    proves-not: That vectors are lost.
    check: >-
      Let the start finish, which takes longer this time. If the line comes at each start, check that the node gets
      enough time to stop.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/commit_logger_snapshot.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"checkpoints file not found or corrupted, removing snapshot files","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"error while reading snapshot, removing snapshot files","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"snapshot file not found or corrupted, removing snapshot files","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"snapshot can not be read, cleanup","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/snapshot-incomplete
    title: A vector index snapshot lacks nodes
    severity: warning
    match: 'snapshot is missing {nodes:int} node(s) dropped by an older writer'
    versions: '>=1.39.0'
    proves: Searches do not find the logged number of vectors.
    proves-not: That the objects are lost.
    check: Run `logtriage cluster verify` to see whether vector searches still find the stored objects.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/compact/snapshot_reader.go @v1.39.0
    examples:
      match:
        - '{"action":"hnsw_snapshot_load","level":"warning","msg":"snapshot is missing 3 node(s) dropped by an older writer","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/snapshot-unreadable
    title: A vector index snapshot could not be read
    severity: info
    match: 'failed to read last snapshot, loading from commit log'
    proves: The index is read from its log instead; the start is slow.
    proves-not: That vectors are lost.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/startup.go @v1.36.0
    examples:
      match:
        - '{"error":"x","level":"error","msg":"failed to read last snapshot, loading from commit log","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/snapshot-version-unsupported
    title: A vector index snapshot has a format that this version cannot read
    severity: error
    match: 'legacy snapshot version {version} detected'
    versions: '>=1.39.0'
    proves: 'The shard does not load: versions were skipped at an upgrade.'
    proves-not: That the data is damaged.
    check: >-
      Stop the node and copy its data folder before you change anything. Then look up in Weaviate's migration guide
      which versions must run on the data before this one.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/compact/migrator.go @v1.39.0
    examples:
      match:
        - '{"level":"error","msg":"legacy snapshot version 1 detected at /x; upgrade not supported. Please downgrade Weaviate and either: a","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/tombstone-cleanup-failed
    title: Removing deleted vectors failed
    severity: error
    match:
      - 'tombstone cleanup panicked'
      - 'tombstone cleanup errord'
    proves: Deleted vectors stay in the index; memory grows.
    proves-not: That live data is affected.
    check: >-
      If the line comes again, look for it in the release notes of newer patch versions, or report it to Weaviate with
      its stack trace.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/delete.go
    examples:
      match:
        - '{"action":"hnsw_tombstone_cleanup","level":"error","msg":"tombstone cleanup panicked","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_tombstone_cleanup","level":"error","msg":"tombstone cleanup errord","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"tombstone_cleanup_begin","level":"info","msg":"class Docs: shard a: starting tombstone cleanup","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/tombstone-cleanup
    title: Deleted vectors are being removed
    severity: neutral
    match:
      - 'starting tombstone cleanup'
      - 'completed tombstone cleanup in {time:word}'
    proves: The node spends CPU time to clean a vector index.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/delete.go @v1.32.5
    examples:
      match:
        - '{"action":"tombstone_cleanup_begin","level":"info","msg":"starting tombstone cleanup","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"tombstone_cleanup_begin","level":"info","msg":"completed tombstone cleanup in docs","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"x","level":"error","msg":"tombstone cleanup errord","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/multi-vector-skipped
    title: Entries of a multi-vector index were skipped at startup
    severity: info
    match:
      - match: 'skipping node with invalid doc mapping data'
        role: noise
        meaning: A start logs this for each part of a multi-vector that was deleted since the last cleanup.
    where:
      class: '{collection:word}'
    proves: These entries belong to no object, as after a delete.
    proves-not: That search misses an object; only a search shows that.
    source: live servers, 1.39.0
    examples:
      match:
        - '{"action":"restore_doc_mappings","class":"Docs","level":"error","msg":"skipping node with invalid doc mapping data","node_id":7,"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"class":"Docs","level":"info","msg":"restored doc mappings","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/vector-graph-odd
    title: The log of a vector index has unexpected entries
    severity: warning
    match:
      - 'deserialized node ID'
      - 'read AddLinksAtLevel with'
      - 'read ReplaceLinksAtLevel with'
      - 'condensor length of connections would overflow'
      - 'skipping node with missing doc mapping'
    proves: Single entries of the index were skipped.
    proves-not: That objects are lost.
    check: Read the reason in the line, and check that a search finds an object that you know.
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/deserializer.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"deserialized node ID","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"read AddLinksAtLevel with","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"read ReplaceLinksAtLevel with","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"condensor length of connections would overflow","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"skipping node with missing doc mapping","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/vector-index-flush-failed
    title: A vector index could not be written
    severity: error
    match:
      - 'failed to flush vector index'
      - 'failed to upgrade vector index'
    proves: The last changes of the vector index may be missing after a restart.
    proves-not: That objects are lost.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/vector_index_queue.go @v1.32.5
    examples:
      match:
        - '{"error":"x","level":"error","msg":"failed to flush vector index","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"x","level":"error","msg":"failed to upgrade vector index","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/vector-index-repair
    title: A vector index is repaired or rebuilt
    severity: info
    match:
      - 'repair index: {reason:rest}'
      - 'requantize index: {reason:rest}'
      - 'failed to repair vector index'
      - 'failed to reset vector index'
      - 'failed to reindex vector index'
    services: [weaviate]
    proves: Somebody asked for it, or a start found it necessary.
    proves-not: That objects are lost.
    source: weaviate/weaviate adapters/repos/db/shard_async.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"repair index: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"requantize index: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to repair vector index","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to reset vector index","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to reindex vector index","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/vector-index-unreadable
    title: The vector index of a shard cannot be read
    severity: error
    match: 'restore hnsw index "{}": {reason:rest}'
    where:
      level: [error, fatal]
    unless:
      - 'permission denied'
      - 'too many open files'
      - 'no space left'
      - 'read-only file system'
      - 'cannot allocate memory'
      - 'context canceled'
      - 'unsupported'
    about: 'init shard "{id}"'
    proves: The shard stays closed on this node.
    proves-not: That its objects are lost.
    replaces-data: true
    source: weaviate/weaviate adapters/repos/db/vector/hnsw/startup.go
    examples:
      match:
        - '{"level":"error","msg":"init vector index: restore hnsw index \"main\": unexpected EOF","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"restore hnsw index \"main\": permission denied"}'
        - '{"level":"error","msg":"init vector index: restore hnsw index \"main\": permission denied","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/version-from-future
    title: The data was written by a version that this one cannot read
    severity: error
    match:
      - 'write-ahead-log ended abruptly, some elements may not have been recovered: read secondary key length encoding'
      - 'parse header: unsupported version {version:int}'
      - 'unsupported snapshot version {version:int}'
    proves: 'The files on this volume have a format that this version does not understand: a newer version wrote them.'
    proves-not: 'That they are damaged: the newer version can read them.'
    also:
      - weaviate/shard/load-failed
      - weaviate/storage/snapshot-unreadable
      - weaviate/storage/wal-corrupt
    source: recording downgraded@1.39.0
    examples:
      match:
        - '{"action":"lsm_recover_from_active_wal_corruption","class":"LocalOnly","index":"localonly","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered: read secondary key length encoding: EOF","path":"/var/lib/weaviate/localonly/paGpguPvMOdt/lsm/objects/segment-1795395334667141477.wal","shard":"paGpguPvMOdt","time":"2026-11-23T00:55:54Z"}'
        - '{"error":"init disk segments: init segment /var/lib/weaviate/docs/kq3Zp0aB1cDe/lsm/objects/segment-1.db: parse header: unsupported version 4","level":"error","msg":"Unable to load shard kq3Zp0aB1cDe","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unsupported snapshot version 3","level":"error","msg":"failed to read last snapshot, loading from commit log","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"hnsw_load_commit_log_corruption","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered","path":"/var/lib/weaviate/a","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/vector-log-cut
    title: A killed process left a vector index log incomplete
    severity: info
    match:
      - 'write-ahead-log ended abruptly'
      - 'WAL file truncated - recovering from crash'
    where:
      action: '^hnsw_load'
    identifies: true
    proves: The last vectors of an import did not reach the index; a restart does not add them.
    proves-not: That objects are lost, or that the index was not rebuilt since.
    also:
      - weaviate/storage/wal-corrupt
      - weaviate/storage/commit-log-truncated
    source: live servers, 1.32.5 and 1.39.0
    examples:
      match:
        - '{"action":"hnsw_load_commit_log_corruption","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered","path":"/data/docs/a/main.hnsw.commitlog.d/1","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"hnsw_loader","class":"Docs","level":"warning","msg":"WAL file truncated - recovering from crash: unexpected EOF","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"lsm_recover_from_active_wal_corruption","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/wal-corrupt
    title: A write-ahead log ended in the middle of an entry
    severity: warning
    match: 'write-ahead-log ended abruptly, some elements may not have been recovered'
    where:
      path: '{path:word}'
    proves: >-
      The process did not stop cleanly before this start, or the log was written by a version that this
      one does not understand.
    proves-not: 'That objects are missing: after a kill the cut entry is usually one that was never confirmed.'
    also:
      - weaviate/storage/version-from-future
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket_recover_from_wal.go; recordings oom-killed@1.32.5, downgraded@1.39.0
    examples:
      match:
        - '{"action":"lsm_recover_from_active_wal_corruption","class":"LocalOnly","index":"localonly","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered: read secondary key length encoding: EOF","path":"/var/lib/weaviate/localonly/paGpguPvMOdt/lsm/objects/segment-1795395334667141477.wal","shard":"paGpguPvMOdt","time":"2026-11-23T00:55:54Z"}'
      no-match:
        - '{"action":"lsm_recover_from_active_wal_success","level":"info","msg":"successfully recovered from write-ahead-log","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/wal-empty
    title: An empty write-ahead log was found
    severity: neutral
    match: 'empty write-ahead-log found'
    proves: The process was stopped before it wrote anything there.
    proves-not: A fault.
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket_recover_from_wal.go @v1.28.0
    examples:
      match:
        - '{"action":"lsm_recover_from_active_wal","level":"warning","msg":"empty write-ahead-log found. Did weaviate crash prior to this or the tenant on/loaded from the cloud? Nothing to recover from this file.","path":"/var/lib/weaviate/docs/a/lsm/objects","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"warning","msg":"active write-ahead-log found","path":"/x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/wal-found
    title: A write-ahead log of an earlier run was found
    severity: info
    match:
      - 'active write-ahead-log found. Did weaviate crash prior to this'
      - 'active write-ahead-log found'
    where:
      path: '{path:word}'
    identifies: true
    proves: The bucket was not closed cleanly before this start, and its log is replayed.
    proves-not: That anything is lost.
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket_recover_from_wal.go @v1.30.0
    examples:
      match:
        - '{"action":"lsm_recover_from_active_wal","class":"Article","index":"article","level":"warning","msg":"active write-ahead-log found. Did weaviate crash prior to this?","path":"/var/lib/weaviate/article/NmVG5ATxHeqI/lsm/property__id","shard":"NmVG5ATxHeqI","time":"2026-11-23T00:55:54Z"}'
        - '{"action":"lsm_recover_from_active_wal","class":"Article","index":"article","level":"debug","msg":"active write-ahead-log found","path":"/var/lib/weaviate/article/1baAmaf88PaA/lsm/property__id","shard":"1baAmaf88PaA","time":"2026-11-23T00:25:44Z"}'
      no-match:
        - '{"action":"lsm_recover_from_active_wal_success","level":"info","msg":"successfully recovered from write-ahead-log","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/wal-recovered
    title: A write-ahead log was replayed
    severity: info
    match: 'successfully recovered from write-ahead-log'
    proves: The writes that were in this log are back.
    proves-not: That others are not missing.
    source: weaviate/weaviate adapters/repos/db/lsmkv/bucket_recover_from_wal.go
    examples:
      match:
        - '{"action":"lsm_recover_from_active_wal_success","class":"Article","index":"article","level":"debug","msg":"successfully recovered from write-ahead-log","path":"/var/lib/weaviate/article/1baAmaf88PaA/lsm/property__id/segment-1795393531214738657.wal","shard":"1baAmaf88PaA","time":"2026-11-23T00:25:44Z"}'
      no-match:
        - '{"action":"hnsw_load_commit_log_corruption","level":"error","msg":"write-ahead-log ended abruptly, some elements may not have been recovered","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/wrong-dimensions-discarded
    title: A vector with the wrong length was not indexed
    severity: error
    match: 'task failed due to wrong dimensions, discarding'
    versions: '>=1.31.10'
    proves: The object was stored, but searches by vector do not find it.
    proves-not: Which object it is.
    source: weaviate/weaviate adapters/repos/db/queue/worker.go @v1.32.5
    examples:
      match:
        - '{"error":"x","level":"error","msg":"task failed due to wrong dimensions, discarding","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"new node has a vector with length 3. Existing nodes have vectors with length 4","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/storage/zombie-object
    title: An update conflicts with a delete of the same object
    severity: warning
    match: 'resurrecting a zombie object'
    proves: A write and a delete happened at the same time; the object was written again.
    proves-not: That this was unwanted.
    check: >-
      Check whether clients update and delete the same object at the same time, and whether that object should still
      exist.
    source: weaviate/weaviate adapters/repos/db/shard_write_merge.go @v1.32.5
    examples:
      match:
        - '{"level":"error","msg":"resurrecting a zombie object","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
