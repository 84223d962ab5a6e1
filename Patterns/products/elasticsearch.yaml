product: elasticsearch
images: [elasticsearch, docker.elastic.co/elasticsearch/elasticsearch, bitnami/elasticsearch, bitnamilegacy/elasticsearch]
ready:
  - '"message":"started {{'
  - '"message": "started"'
  - '[o.e.n.Node{}] [{}] started'
  - 'Cluster health status changed from [{}] to [GREEN]'
  - 'Cluster health status changed from [{}] to [YELLOW]'
refuses:
  - says: 'max virtual memory areas vm.max_map_count [{}] is too low, increase to at least [262144]'
    class: kernel-setting
    object: vm.max_map_count
    means: The kernel of the machine allows a process too few memory maps.
    fix: 'Run on the machine: `sudo sysctl -w vm.max_map_count=262144`, and write vm.max_map_count=262144 into /etc/sysctl.conf so that it stays after a restart.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea8717
  - says: 'the default discovery settings are unsuitable for production use'
    class: setting-missing
    object: discovery.type
    means: The node listens to others but has no idea of a cluster.
    fix: For one node set discovery.type=single-node. For more, set discovery.seed_hosts, and cluster.initial_master_nodes only for the first start of a new cluster.
    source: elastic/elasticsearch bootstrap check
  - says: 'Elasticsearch died while starting up, with exit code 137'
    class: out-of-memory
    object: ES_JAVA_OPTS
    means: The server was killed because it needs more memory than the container or the machine has.
    fix: Set ES_JAVA_OPTS=-Xms512m -Xmx512m, or raise the memory limit to twice that size.
    source: seen in public reports
  - says: 'max file descriptors [{}] for elasticsearch process is too low, increase to at least [{}]'
    class: kernel-setting
    object: nofile
    means: The container may open too few files.
    fix: 'Add ulimits: nofile: 65535 (soft and hard) to the service.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea8717
  - says: ']: initial heap size [{}] not equal to maximum heap size'
    class: setting-invalid
    object: ES_JAVA_OPTS
    means: A bootstrap check fails because -Xms and -Xmx differ.
    fix: Give -Xms and -Xmx the same value in ES_JAVA_OPTS.
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java
  - says: 'Likely root cause: java.nio.file.AccessDeniedException: {path}'
    class: path-not-permitted
    object: '{path}'
    means: The server may not read or write this path.
    fix: 'Let the user of the container use {path}. If it is in the data folder, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:0 /usr/share/elasticsearch/data`'
    source: seen in public reports
  - says: 'memory locking requested for elasticsearch process but memory is not locked'
    class: kernel-setting
    object: memlock
    means: bootstrap.memory_lock=true needs a right that the container lacks.
    fix: 'Add ulimits: memlock: -1 (soft and hard), or drop the setting.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea8717
  - says: 'failed to obtain node locks, tried [{path}]; maybe these locations are not writable or multiple nodes were started on the same data path?'
    class: path-not-permitted
    object: /usr/share/elasticsearch/data
    means: The data folder belongs to somebody else, or a second node uses it; the exception below tells which (AccessDenied or lock held).
    fix: 'One node only may use the folder, and it must belong to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:0 /usr/share/elasticsearch/data`'
    source: elastic/elasticsearch#85463; elastic/elasticsearch distribution/docker/src/docker/Dockerfile
  - says: 'cannot upgrade a node from version [{from}] directly to version [{to}], upgrade to version [{between}] first.'
    class: data-version
    object: '{from} to {to}'
    means: The step between major versions is too big.
    fix: Start the version that is named once, then the new one; deleting the volume loses all indices.
    source: telekom-security/tpotce#1253
  - says: 'but the minimum compatible version is [{min}]. It should be re'
    class: data-version
    object: '{min}'
    means: An index is two major versions old.
    fix: Go back to the version that ran before and reindex that index there; deleting it loses its documents.
    source: zammad/zammad-docker-compose#127
  - says: 'must be marked as read-only using the setting'
    class: data-version
    object: index.blocks.write
    means: 9.x only takes indices of 7.x when they are read-only.
    fix: Go back to the last 8.x, run the upgrade assistant or set the block, then upgrade.
    versions: ">=9"
    source: zammad/zammad-docker-compose#560
  - says: 'flood stage disk watermark [95%] exceeded on [{node}][{name}][{path}] free: {}, all indices on this node will be marked read-only'
    class: disk-full
    object: '{node}'
    means: The disk is nearly full and writes are refused.
    fix: Free space; older versions keep index.blocks.read_only_allow_delete set until you remove it.
    source: elastic/elasticsearch DiskThresholdMonitor.java
  - says: 'unknown setting [{setting}] please check that any required plugins are installed, or check the breaking changes documentation for removed settings'
    class: setting-invalid
    object: '{setting}'
    means: A setting in the environment or in elasticsearch.yml is misspelled or gone.
    fix: Remove or correct {setting}.
    source: elastic/elasticsearch AbstractScopedSettings.java
  - says: 'unable to authenticate user [{user}] for REST request [{path}]'
    class: wrong-credentials
    object: ELASTIC_PASSWORD
    means: Wrong password; ELASTIC_PASSWORD only counts on the first start with an empty volume.
    fix: Give the client the stored password. If it is lost, elasticsearch-reset-password sets a new one, which all clients of that user then need.
    source: deviantony/docker-elk#777
  - says: 'because "anyController" is null'
    class: program-bug
    object: cgroup
    means: The Java in this image cannot read the memory limits of a newer kernel, and stops.
    fix: Use a newer patch release of the same major version.
    source: seen in public reports
  - says: 'master not discovered yet'
    class: cluster-membership
    object: discovery.seed_hosts
    means: The node does not find enough others to choose a master.
    fix: Start the other master nodes, and check cluster.name and discovery.seed_hosts. Only for a new cluster, set cluster.initial_master_nodes, or discovery.type=single-node for one node.
    source: seen in public reports
  - says: 'java.lang.OutOfMemoryError: Java heap space'
    class: out-of-memory
    object: ES_JAVA_OPTS
    means: The heap is too small for the work.
    fix: Raise -Xms and -Xmx in ES_JAVA_OPTS, at most to half of the memory limit.
    source: seen in public reports
harmless:
  - says: 'exception during geoip databases update'
    why: It has no way to the internet; only the geoip processor needs this.
  - says: 'this node is locked into cluster UUID [{}] and will not attempt further cluster bootstrapping'
    why: Ordinary on a node that belongs to a cluster.
  - says: 'Elasticsearch built-in security features are not enabled'
    why: A hint; it runs without login.
  - says: 'unable to install syscall filter'
    why: Ordinary in some containers; it runs.
  - says: 'received plaintext http traffic on an https channel, closing connection'
    why: One client used http, and this server wants https. If it is yours, write https:// in its address.
data:
  - {path: /usr/share/elasticsearch/data, uid: 1000, note: group 0}
