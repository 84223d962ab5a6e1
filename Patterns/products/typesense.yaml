product: typesense
images: [typesense/typesense]
repository: https://github.com/typesense/typesense
data:
  - {path: /data}
rules:
  - match: 'Peer refresh succeeded!'
    role: ready
  - match: 'API key is not specified.'
    class: setting-missing
    object: TYPESENSE_API_KEY
    meaning: No key was given.
    fix: Set TYPESENSE_API_KEY or --api-key.
    source: typesense/typesense include/tsconfig.h @4a092b04
  - match: 'Data directory is not specified.'
    class: setting-missing
    object: TYPESENSE_DATA_DIR
    meaning: No folder was given.
    fix: Set TYPESENSE_DATA_DIR=/data and mount a volume there.
    source: typesense/typesense include/tsconfig.h @4a092b04
  - match: 'Typesense failed to start. Data directory {path} does not exist.'
    class: file-missing
    object: '{path}'
    meaning: The folder is not in the container.
    fix: Mount a folder at {path}.
    source: typesense/typesense src/raft_server.cpp @4a092b04
  - match: 'Error parsing the configuration file.'
    class: setting-invalid
    meaning: The .ini file has an error.
    fix: Correct the entry that the line names.
    source: typesense/typesense include/tsconfig.h @4a092b04
  - match: 'Giving up parsing nodes configuration'
    class: cluster-membership
    object: '--nodes'
    meaning: The nodes file is invalid.
    fix: Use host:8107:8108 for each node, without spaces.
    source: typesense/typesense src/raft_server.cpp @4a092b04
    examples:
      match:
        - |
          typesense-1  | Giving up parsing nodes configuration
  - match: 'Multi-node with no leader: refusing to reset peers.'
    class: cluster-membership
    object: peering
    meaning: Most members are unavailable, or all got new addresses after a restart.
    fix: Start all nodes again, with the addresses that the nodes file lists. Resetting the peers can lose writes.
    source: typesense/typesense src/raft_server.cpp @4a092b04
  - match: 'Not Ready or Lagging'
    class: not-ready-yet
    meaning: Typesense is still loading its data into memory.
    fix: Wait; large data sets take minutes.
    source: typesense/typesense src/http_server.cpp @4a092b04
    examples:
      match:
        - |
          typesense-1  | Not Ready or Lagging
  - match: 'Rejecting write: running out of resource type:'
    class: disk-full
    meaning: Disk or memory is nearly full and writes are refused.
    fix: Free disk space or memory.
    source: typesense/typesense src/batched_indexer.cpp @4a092b04
