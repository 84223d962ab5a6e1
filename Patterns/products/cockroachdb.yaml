product: cockroachdb
images: [cockroachdb/cockroach, cockroachdb/cockroach-unstable]
repository: https://github.com/cockroachdb/cockroach
data:
  - {path: /cockroach/cockroach-data}
rules:
  - match: 'CockroachDB node starting at'
    role: ready
  - match: "no --join flags provided to 'cockroach start'"
    class: setting-missing
    object: '--join'
    meaning: The command start is meant for clusters, and needs --join.
    fix: Use start-single-node for one node, or give --join.
    source: cockroachdb/cockroach pkg/cli/start.go
  - match: 'node is running secure mode, SSL connection required'
    class: protocol-mismatch
    object: sslmode
    meaning: The client connects without TLS.
    fix: Connect with sslmode=require and the certificates of the cluster.
    source: cockroachdb/cockroach#118539
  - match: 'store {store}, last used with cockroach version v{old}, is too old for running version v{new} (which requires data from v{min} or later)'
    class: data-version
    object: '{old}'
    meaning: Too many major versions were skipped.
    fix: Back up the data first. Start the versions in between one after the other.
    source: cockroachdb/cockroach
    examples:
      match:
        - |
          cockroachdb-1  | store /cockroach/cockroach-data, last used with cockroach version v22.2, is too old for running version v24.1 (which requires data from v23.2 or later)
          cockroachdb-1 exited with code 1
  - match: 'cannot load certificates.'
    class: tls
    object: certs
    meaning: Neither certificates nor --insecure were given.
    fix: Mount the certificates and set --certs-dir.
    source: seen in public reports
  - match: 'The server appears to be unable to contact the other nodes in the cluster.'
    class: database-not-prepared
    object: cockroach init
    meaning: A cluster that was never initialised, or members that cannot reach each other.
    fix: Check the names in --join and port 26257. Do not initialise a cluster that already holds data.
    source: seen in public reports
  - match: 'RUNNING IN INSECURE MODE'
    role: noise
    meaning: It was started with --insecure.
