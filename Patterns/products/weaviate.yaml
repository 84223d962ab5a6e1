product: weaviate
images: [semitechnologies/weaviate, cr.weaviate.io/semitechnologies/weaviate, weaviate/weaviate]
ready:
  - 'Serving weaviate at {address}'
harmless:
  - says: 'prop len tracker file {path} does not exist, creating new tracker'
    why: A new shard makes its file.
  - says: 'heartbeat timeout reached, starting election'
    why: Each first start and each change of the leader begins with an election.
  - says: 'pre-vote successful, starting election'
    why: Each first start and each change of the leader begins with an election.
  - says: 'no known peers, aborting election'
    why: A node says so at its first start, before the others are known to it.
  - says: 'failed to join cluster'
    why: The first nodes to start try to join others that do not run yet, and try again.
refuses:
  - says:
      - 'could not join raft join list: {cause}'
      - 'not part of stable configuration, aborting election'
      - 'failed to make requestVote RPC'
      - 'failed to contact quorum of nodes, stepping down'
      - 'pre-vote campaign failed, waiting for election timeout'
      - 'could not join a cluster from [{address}]'
    class: cluster-membership
    means: The nodes do not find together, so no leader is elected and the schema cannot change.
    fix: Compare CLUSTER_HOSTNAME, CLUSTER_JOIN, RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT of all nodes, and look whether each one runs.
    source: read in logs of Weaviate 1.19 to 1.32
  - says:
      - 'failed sanity check, {}prop len tracker'
      - 'property length tracker: failed sanity check'
    class: data-damaged
    object: proplengths
    means: A file that counts the lengths of properties is damaged, mostly after the power or the disk failed.
    fix: Move that one file away and start once with RECOUNT_PROPERTIES_AT_STARTUP=true, then remove the variable; no objects are lost.
    source: read in logs of Weaviate 1.19 to 1.32; moving the file was tried on 1.32 and 1.39
  - says: "vector lengths don't match"
    class: setting-invalid
    object: embedding model
    means: A client asks or writes with vectors of another length than the collection has.
    fix: Use the embedding model with which the collection was filled, or fill a new collection with the other one.
    source: read in logs of Weaviate 1.19 to 1.32
  - says: 'No private IP address found, and explicit IP not provided'
    class: setting-invalid
    object: CLUSTER_ADVERTISE_ADDR
    means: The container has no private address that it could tell the other nodes.
    fix: Set CLUSTER_ADVERTISE_ADDR to the address by which the others reach it.
    source: read in logs of Weaviate 1.19 to 1.32
data:
  - {path: /data, note: where PERSISTENCE_DATA_PATH is not set}
