product: cassandra
images: [cassandra, bitnami/cassandra, scylladb/scylla, datastax/dse-server]
image-names: [cassandra]
repository: https://github.com/docker-library/cassandra
data:
  - {path: /var/lib/cassandra, uid: 999, store: true, volume: true}
  - {path: /bitnami/cassandra, uid: 1001, of: bitnami, store: true}
rules:
  - role: ready
    match:
      - 'Starting listening for CQL clients on'
  - match: 'Saved cluster name {old} != configured name {new}'
    class: cluster-membership
    object: CASSANDRA_CLUSTER_NAME
    meaning: The cluster name changed after the data was created.
    fix: Set the old name again.
    source: seen in public reports
  - match: 'Unable to gossip with any peers'
    class: cluster-membership
    object: CASSANDRA_SEEDS
    meaning: 'A non-seed node could not find a seed node: the seed is still starting, or its name is wrong.'
    fix: Start the seed first (depends_on with a health check); let a single node be its own seed.
    source: docker-library/cassandra#169
  - match: 'Could not read commit log descriptor in file {file}'
    class: data-damaged
    object: commitlog
    meaning: A log file is empty or truncated, usually after a hard stop or a full disk.
    fix: >-
      Stop the node and copy the commitlog folder before you change anything: writes may exist only in that file.
    source: docker-library/cassandra#246
    examples:
      match:
        - |
          cassandra-1  | Could not read commit log descriptor in file /var/lib/cassandra/commitlog/CommitLog-7-1.log
          cassandra-1 exited with code 1
  - match: "Cannot start node if snitch's data center ({new}) differs from previous data center ({old})."
    class: cluster-membership
    object: CASSANDRA_DC
    meaning: CASSANDRA_DC or the snitch changed.
    fix: Set the old value again.
    source: apache/cassandra src/java/org/apache/cassandra/service/StartupChecks.java @01915e65
  - match: 'The native library could not be initialized properly.'
    class: wrong-platform
    meaning: 'The Java native library cannot be loaded: it is for another architecture, or /tmp is mounted noexec.'
    fix: >-
      Use an image for the host's CPU. If /tmp is mounted with noexec, point -Djna.tmpdir to another folder that only
      Cassandra can write to.
    source: apache/cassandra src/java/org/apache/cassandra/service/StartupChecks.java @01915e65
    examples:
      match:
        - |
          cassandra-1  | The native library could not be initialized properly.
          cassandra-1 exited with code 1
  - match: 'current machine time is {}, but that is seemingly incorrect. exiting now.'
    class: clock
    object: time
    meaning: The clock is far in the past.
    fix: Correct the time of the host.
    source: apache/cassandra src/java/org/apache/cassandra/service/StartupChecks.java @01915e65
  - match: 'Detected kernel version {version} with affected file system types {types} and direct IO enabled for paths {paths}.'
    class: kernel-setting
    meaning: This kernel corrupts data when direct I/O is used on ext4.
    fix: Update the kernel, or turn direct I/O off.
    versions: ">=5.0"
    source: apache/cassandra src/java/org/apache/cassandra/service/StartupChecks.java @01915e65
    examples:
      match:
        - |
          cassandra-1  | Detected kernel version 6.1.64 with affected file system types [ext4] and direct IO enabled for paths [/var/lib/cassandra/commitlog].
          cassandra-1 exited with code 1
  - match: 'Insufficient permissions on directory {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder is owned by another user.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R cassandra:cassandra /var/lib/cassandra`'
    source: apache/cassandra src/java/org/apache/cassandra/service/StartupChecks.java @01915e65
  - match: 'Detected unreadable sstables {files}'
    class: data-version
    meaning: The data is from a version too old or too new for this one.
    fix: Back up the data first. Go back to the earlier image, run nodetool upgradesstables, then step to the next major version.
    source: apache/cassandra src/java/org/apache/cassandra/service/StartupChecks.java @01915e65
    examples:
      match:
        - |
          cassandra-1  | Detected unreadable sstables /var/lib/cassandra/data/shop/orders/shop-orders-ka-1-Data.db
          cassandra-1 exited with code 1
  - match: 'java.lang.OutOfMemoryError: Java heap space'
    class: out-of-memory
    object: MAX_HEAP_SIZE
    meaning: The heap is too small for the data.
    usual-fix: true
    fix: Set MAX_HEAP_SIZE=2G and HEAP_NEWSIZE=400M, and a memory limit of at least 4 GB.
    source: seen in public reports
  - match: 'jemalloc shared library could not be preloaded to speed up memory allocations'
    role: noise
    meaning: A performance hint.
  - match: 'JMX is not enabled to receive remote connections'
    role: noise
    meaning: Normal in a container.
  - match: 'Cassandra server running in degraded mode'
    role: noise
    meaning: The swap settings or resource limits are not ideal; Cassandra still handles requests.
  - role: noise
    match:
      - 'Unable to gossip with any peers but continuing anyway since node is in its own seed list'
      - 'Unable to gossip with any seeds but continuing since node is in its own seed list'
    meaning: Normal for the first node.
