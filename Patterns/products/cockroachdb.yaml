product: cockroachdb
images: [cockroachdb/cockroach, cockroachdb/cockroach-unstable]
ready:
  - 'CockroachDB node starting at'
refuses:
  - says: "no --join flags provided to 'cockroach start'"
    class: setting-missing
    object: '--join'
    means: start is meant for clusters.
    fix: Use start-single-node for one node, or give --join.
    source: cockroachdb/cockroach pkg/cli/start.go
  - says: 'node is running secure mode, SSL connection required'
    class: protocol-mismatch
    object: sslmode
    means: The client connects without TLS.
    fix: Connect with sslmode=require and the certificates of the cluster.
    source: cockroachdb/cockroach#118539
  - says: 'store {store}, last used with cockroach version v{old}, is too old for running version v{new} (which requires data from v{min} or later)'
    class: data-version
    object: '{old}'
    means: Too many major versions were skipped.
    fix: Start the versions in between one after the other.
    source: cockroachdb/cockroach
  - says: 'cannot load certificates.'
    class: tls
    object: certs
    means: Neither certificates nor --insecure were given.
    fix: Mount the certificates and set --certs-dir.
    source: seen in public reports
  - says: 'The server appears to be unable to contact the other nodes in the cluster.'
    class: database-not-prepared
    object: cockroach init
    means: A cluster that was never initialised, or members that cannot reach each other.
    fix: Check the names in --join and port 26257. Do not initialise a cluster that already holds data.
    source: seen in public reports
harmless:
  - says: 'RUNNING IN INSECURE MODE'
    why: It was started with --insecure.
data:
  - {path: /cockroach/cockroach-data}
