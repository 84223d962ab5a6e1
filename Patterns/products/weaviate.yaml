product: weaviate
images: [semitechnologies/weaviate, cr.weaviate.io/semitechnologies/weaviate, weaviate/weaviate]
image-names: [weaviate]
repository: https://github.com/weaviate/weaviate
data:
  - {path: /data, store: true, relative: true, variable: PERSISTENCE_DATA_PATH, note: where PERSISTENCE_DATA_PATH is not set}
  - {path: /var/lib/weaviate, store: true, relative: true, variable: PERSISTENCE_DATA_PATH, note: its usual value}
rules:
  - match: 'get read replicas location{} has multi-tenancy enabled, but request was without tenant'
    role: noise
    meaning: The node logs this for each successful listing of the shards of a collection with tenants.
  - class: cluster-membership
    match:
      - 'could not join raft join list: {cause}'
      - 'not part of stable configuration, aborting election'
      - 'failed to make requestVote RPC'
      - 'failed to contact quorum of nodes, stepping down'
      - 'pre-vote campaign failed, waiting for election timeout'
      - 'could not join a cluster from [{address}]'
    meaning: The nodes do not find each other, so no leader is elected and the schema cannot change.
    fix: Compare CLUSTER_HOSTNAME, CLUSTER_JOIN, RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT of all nodes, and check whether each one runs.
    source: read in logs of Weaviate 1.19 to 1.32
  - class: data-damaged
    match:
      - 'failed sanity check, {}prop len tracker'
      - 'property length tracker: failed sanity check'
    object: proplengths
    meaning: A file that tracks property lengths is damaged, usually after a power or disk failure.
    fix: Move that one file away and start once with RECOUNT_PROPERTIES_AT_STARTUP=true, then remove the variable; no objects are lost.
    replaces-data: true
    source: read in logs of Weaviate 1.19 to 1.32; moving the file was tried on 1.32 and 1.39
    examples:
      no-match:
        - 'failed sanity check, mainprop len tracker: Permission denied'
  - match: 'deserialize commit log {}: unrecognized commit type'
    class: data-damaged
    meaning: The commit log of a vector index is damaged; the objects are stored separately.
    replaces-data: true
    source: read in logs of Weaviate 1.32
    examples:
      no-match:
        - 'deserialize commit log main: unrecognized commit type: No space left on device'
  - match: 'TLS handshake error from {}: client sent an HTTP request to an HTTPS server'
    role: noise
    meaning: A client used plain HTTP; the server works.
    source: read in logs of Weaviate 1.32
  - match: 'shard {}: resolve node name "{node}" to host'
    class: cluster-membership
    object: '{node}'
    meaning: A shard belongs to the node {node}, and no running node has that name.
    fix: If {node} is the id of this node's earlier container, set CLUSTER_HOSTNAME to it; otherwise start that node.
    source: weaviate/weaviate issue 3655
  - match: "vector lengths don't match"
    class: setting-invalid
    object: embedding model
    meaning: A client queries or writes with vectors whose length differs from that of the collection's vectors.
    fix: Use the embedding model with which the collection was filled, or fill a new collection with the other one.
    source: read in logs of Weaviate 1.19 to 1.32
