product: weaviate
rules:
  - id: weaviate/disk/io-error
    title: A disk or file system fails
    severity: error
    match:
      - 'input/output error'
      - 'structure needs cleaning'
    services: [weaviate]
    proves: The kernel answered a read or write with an error of the device or file system.
    proves-not: Which files are damaged.
    also:
      - weaviate/storage/flush-failed
    check: Look for errors of the disk in the host's `dmesg`. Stop the node, and copy the data to another disk while it can be read.
    source: Linux, in errors of Weaviate
    examples:
      match:
        - '{"action":"lsm_memtable_flush","error":"write /var/lib/weaviate/docs/a/lsm/objects/segment-1.db: input/output error","level":"error","msg":"flush and switch failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"no space left on device","level":"error","msg":"flush and switch failed","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/no-space
    shows: full-disk
    title: A disk is full
    severity: error
    match: 'no space left on device'
    where:
      level:
        - 'error'
        - 'warning'
        - 'fatal'
    services: [weaviate]
    proves: A write failed because the file system behind it had no room.
    proves-not: 'That it is the disk of the node that logged it: a full node is often reported by its peers only.'
    also:
      - weaviate/replication/conflict
    source: recording disk-full@1.32.5
    examples:
      match:
        - '{"class":"Article","level":"error","msg":"conflict \"store object in LSM store: upsert object data: write into commit log: write /var/lib/weaviate/article/W3OYNvk5vZFN/lsm/objects/segment-1795393336257602021.wal: no space left on device\": \u003cnil\u003e","op":"put","shard":"W3OYNvk5vZFN","time":"2026-11-23T00:22:59Z","uuid":"7922bebc-b9c7-44d8-ad5c-0fbfef252679"}'
      no-match:
        - '{"action":"read_disk_use","level":"warning","msg":"disk usage currently at 99.00%, threshold set to 80.00%","path":"/var/lib/weaviate","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/read-only-file-system
    title: A file system is mounted read-only
    severity: error
    match: 'read-only file system'
    where:
      level:
        - 'error'
        - 'warning'
        - 'fatal'
    services: [weaviate]
    proves: A write to this path failed because its file system is read-only.
    proves-not: Whether the mount says so or the kernel did after a disk error.
    also:
      - weaviate/startup/auth-keys-failed
      - weaviate/startup/data-path-not-writable
    source: recording two-faults-port-and-volume@1.32.5
    examples:
      match:
        - '{"action":"api_keys_init","error":"failed to create directories: mkdir /var/lib/weaviate/raft: read-only file system","level":"fatal","msg":"apikey client could not start up","time":"2026-11-23T01:58:52Z"}'
      no-match:
        - '{"level":"error","msg":"store is read-only due to: manually set by user","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/readonly-partly-lifted
    title: Some shards did not become writable again
    severity: warning
    match: 'Resource usage below threshold, but some shards failed to transition to READY'
    versions: '>=1.36.0'
    proves: Resource usage fell, but some shards of this node still reject writes.
    proves-not: Which shards.
    check: Run `logtriage cluster` to see which shards are still read-only, and look in the log for the reason.
    source: weaviate/weaviate adapters/repos/db/resource_use.go @v1.36.0
    examples:
      match:
        - '{"action":"set_shard_ready","failed_count":2,"level":"warning","msg":"Resource usage below threshold, but some shards failed to transition to READY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"set_shard_ready","level":"info","msg":"Resource usage below threshold. Set shards back to READY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/set-readonly-failed
    title: A shard could not be set read-only and the node exited
    severity: error
    match: 'failed to set to READONLY'
    proves: The process exited while it protected its data from a full disk.
    proves-not: That data is lost.
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate adapters/repos/db/resource_use.go
    examples:
      match:
        - '{"action":"set_shard_read_only","level":"fatal","msg":"failed to set to READONLY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"set_shard_read_only","level":"warning","msg":"Set READONLY, disk usage currently at 91.00%, threshold set to 90.00%","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/set-readonly
    title: Disk usage exceeded the limit at which shards become read-only
    severity: warning
    match: 'Set READONLY, disk usage currently at {used}%, threshold set to {limit}%'
    identifies: true
    proves: The file system behind the data path was above the limit at this moment.
    proves-not: 'That any shard is read-only: only shards loaded at that moment are touched, and at start there are none.'
    source: weaviate/weaviate adapters/repos/db/resource_use.go; recordings disk-read-only@1.32.5, disk-threshold-crossed@1.32.5
    examples:
      match:
        - '{"action":"set_shard_read_only","level":"warning","msg":"Set READONLY, disk usage currently at 9.83%, threshold set to 2.00%","path":"/var/lib/weaviate","time":"2026-11-23T00:10:46Z"}'
      no-match:
        - '{"action":"read_disk_use","level":"warning","msg":"disk usage currently at 81.00%, threshold set to 80.00%","path":"/var/lib/weaviate","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/set-ready
    title: Resource usage fell below the limit and shards are writable again
    severity: info
    match: 'Resource usage below threshold. Set shards back to READY'
    versions: '>=1.36.0'
    ends:
      - weaviate/disk/set-readonly
      - weaviate/disk/usage-high
      - weaviate/memory/set-readonly
      - weaviate/shard/read-only
      - weaviate/shard/write-refused-read-only
    proves: Weaviate set the shards of this node back to READY automatically.
    proves-not: That there is room for long.
    source: weaviate/weaviate adapters/repos/db/resource_use.go @v1.36.0
    examples:
      match:
        - '{"action":"set_shard_ready","level":"info","msg":"Resource usage below threshold. Set shards back to READY","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"set_shard_ready","failed_count":1,"level":"warning","msg":"Resource usage below threshold, but some shards failed to transition to READY","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/usage-high
    title: Disk usage exceeded the warning limit
    severity: warning
    match: 'disk usage currently at {used}%, threshold set to {limit}%'
    unless: 'Set READONLY'
    identifies: true
    proves: The file system behind the data path is fuller than DISK_USE_WARNING_PERCENTAGE.
    proves-not: 'That Weaviate itself uses the space: the whole file system is counted.'
    fix: Free space on the disk or enlarge it. At DISK_USE_READONLY_PERCENTAGE, the shards reject writes.
    source: weaviate/weaviate adapters/repos/db/resource_use.go
    examples:
      match:
        - '{"action":"read_disk_use","level":"warning","msg":"disk usage currently at 9.83%, threshold set to 1.00%","path":"/var/lib/weaviate","time":"2026-11-23T00:10:46Z"}'
      no-match:
        - '{"action":"read_memory_use","level":"warning","msg":"memory usage currently at 81.00%, threshold set to 80.00%","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/disk/usage-unreadable
    title: The disk usage could not be read
    severity: warning
    match: 'failed to read disk usage'
    proves: The guard against a full disk does not work on this node.
    proves-not: That the disk is full.
    check: Check that PERSISTENCE_DATA_PATH exists in the container and can be read.
    source: weaviate/weaviate adapters/repos/db/disk_use_unix.go
    examples:
      match:
        - '{"action":"read_disk_use","level":"error","msg":"failed to read disk usage","path":"/var/lib/weaviate","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"read_disk_use","level":"warning","msg":"disk usage currently at 81.00%, threshold set to 80.00%","time":"2026-01-02T03:04:05Z"}'
