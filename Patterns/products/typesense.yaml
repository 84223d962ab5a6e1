product: typesense
images: [typesense/typesense]
ready:
  - 'Peer refresh succeeded!'
refuses:
  - says: 'API key is not specified.'
    class: setting-missing
    object: TYPESENSE_API_KEY
    means: No key was given.
    fix: Set TYPESENSE_API_KEY or --api-key.
    source: typesense/typesense include/tsconfig.h @4a092b04
  - says: 'Data directory is not specified.'
    class: setting-missing
    object: TYPESENSE_DATA_DIR
    means: No folder was given.
    fix: Set TYPESENSE_DATA_DIR=/data and mount a volume there.
    source: typesense/typesense include/tsconfig.h @4a092b04
  - says: 'Typesense failed to start. Data directory {path} does not exist.'
    class: file-missing
    object: '{path}'
    means: The folder is not in the container.
    fix: Mount a folder at {path}.
    source: typesense/typesense src/raft_server.cpp @4a092b04
  - says: 'Error parsing the configuration file.'
    class: setting-invalid
    means: The .ini file has an error.
    fix: Correct the entry that the line names.
    source: typesense/typesense include/tsconfig.h @4a092b04
  - says: 'Giving up parsing nodes configuration'
    class: cluster-membership
    object: '--nodes'
    means: The file with the members is wrong.
    fix: Use host:8107:8108 for each, without blanks.
    source: typesense/typesense src/raft_server.cpp @4a092b04
  - says: 'Multi-node with no leader: refusing to reset peers.'
    class: cluster-membership
    object: peering
    means: Most members are away, or all got new addresses after a restart.
    fix: Start all nodes again, with the addresses that the nodes file lists. Resetting the peers can lose writes.
    source: typesense/typesense src/raft_server.cpp @4a092b04
  - says: 'Not Ready or Lagging'
    class: not-ready-yet
    means: It still loads its data into memory.
    fix: Wait; large sets take minutes.
    source: typesense/typesense src/http_server.cpp @4a092b04
  - says: 'Rejecting write: running out of resource type:'
    class: disk-full
    means: Disk or memory is nearly full and writes are refused.
    fix: Free some.
    source: typesense/typesense src/batched_indexer.cpp @4a092b04
data:
  - {path: /data}
