product: elasticsearch
images: [elasticsearch, docker.elastic.co/elasticsearch/elasticsearch, bitnami/elasticsearch, bitnamilegacy/elasticsearch]
image-names: [elasticsearch]
repository: https://github.com/elastic/elasticsearch
data:
  - {path: /usr/share/elasticsearch/data, uid: '1000:0', store: true}
rules:
  - role: ready
    match:
      - '"message":"started {{'
      - '"message": "started"'
      - '[o.e.n.Node{}] [{}] started'
      - 'Cluster health status changed from [{}] to [GREEN]'
      - 'Cluster health status changed from [{}] to [YELLOW]'
  - match: 'max virtual memory areas vm.max_map_count [{}] is too low, increase to at least [262144]'
    class: kernel-setting
    object: vm.max_map_count
    meaning: The host kernel's limit on memory maps per process is too low.
    fix: 'Run on the machine: `sudo sysctl -w vm.max_map_count=262144`, and write vm.max_map_count=262144 into /etc/sysctl.conf so that it stays after a restart.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea8717
  - match: 'Elasticsearch died while starting up, with exit code 137'
    class: out-of-memory
    object: ES_JAVA_OPTS
    meaning: The server was killed because it needs more memory than the container or the machine has.
    usual-fix: true
    fix: Set ES_JAVA_OPTS=-Xms512m -Xmx512m, or raise the memory limit to twice that size.
    source: seen in public reports
  - match: 'max file descriptors [{}] for elasticsearch process is too low, increase to at least [{}]'
    class: kernel-setting
    object: nofile
    meaning: The container's open file limit is too low.
    fix: 'Add ulimits: nofile: 65535 (soft and hard) to the service.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea8717
  - match: ']: initial heap size [{}] not equal to maximum heap size'
    class: setting-invalid
    object: ES_JAVA_OPTS
    meaning: A bootstrap check fails because -Xms and -Xmx differ.
    fix: Give -Xms and -Xmx the same value in ES_JAVA_OPTS.
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java
  - match: 'Likely root cause: java.nio.file.AccessDeniedException: {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: The server may not read or write this path.
    fix: 'Let the user of the container use {path}. If it is in the data folder, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:0 /usr/share/elasticsearch/data`'
    source: seen in public reports
  - match: 'memory locking requested for elasticsearch process but memory is not locked'
    class: kernel-setting
    any-program: true
    object: memlock
    meaning: bootstrap.memory_lock=true needs a permission that the container lacks.
    fix: 'Add ulimits: memlock: -1 (soft and hard), or drop the setting.'
    source: elastic/elasticsearch server/src/main/java/org/elasticsearch/bootstrap/BootstrapChecks.java @04ea8717
  - match: 'failed to obtain node locks, tried [{path}]; maybe these locations are not writable or multiple nodes were started on the same data path?'
    class: path-not-permitted
    object: /usr/share/elasticsearch/data
    meaning: The data folder belongs to somebody else, or a second node uses it; the exception below tells which (AccessDenied or lock held).
    fix: 'One node only may use the folder, and it must belong to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:0 /usr/share/elasticsearch/data`'
    source: elastic/elasticsearch#85463; elastic/elasticsearch distribution/docker/src/docker/Dockerfile
  - match: 'cannot upgrade a node from version [{from}] directly to version [{to}], upgrade to version [{between}] first.'
    class: data-version
    object: '{from} to {to}'
    meaning: The major versions are too far apart for a direct upgrade.
    fix: Back up the data first. Start the version that is named once, then the new one; deleting the volume loses all indices.
    source: telekom-security/tpotce#1253
    examples:
      match:
        - |
          elasticsearch-1  | cannot upgrade a node from version [7.10.2] directly to version [8.13.0], upgrade to version [7.17.0] first.
          elasticsearch-1 exited with code 1
  - match: 'but the minimum compatible version is [{min}]. It should be re'
    class: data-version
    object: '{min}'
    meaning: An index is two major versions old.
    fix: Back up the data first. Go back to the version that ran before and reindex that index there; deleting it loses its documents.
    source: zammad/zammad-docker-compose#127
    examples:
      match:
        - |
          elasticsearch-1  | The index [orders] was created with version [6.8.23] but the minimum compatible version is [7.0.0]. It should be re-indexed in Elasticsearch 7.x before upgrading to 8.13.0.
          elasticsearch-1 exited with code 1
  - match: 'must be marked as read-only using the setting'
    class: data-version
    object: index.blocks.write
    meaning: 9.x accepts indices from 7.x only if they are read-only.
    fix: Back up the data first. Go back to the last 8.x, run the upgrade assistant or set the block, then upgrade.
    versions: ">=9"
    source: zammad/zammad-docker-compose#560
    examples:
      match:
        - |
          elasticsearch-1  | The index [orders] created in version [7.17.0] must be marked as read-only using the setting [index.blocks.write] set to [true] before upgrading to 9.0.0.
          elasticsearch-1 exited with code 1
  - match: 'flood stage disk watermark [95%] exceeded on [{node}][{name}][{path}] free: {}, all indices on this node will be marked read-only'
    class: disk-full
    object: '{node}'
    meaning: The disk is nearly full and writes are refused.
    fix: Free space; older versions keep index.blocks.read_only_allow_delete set until you remove it.
    source: elastic/elasticsearch DiskThresholdMonitor.java
  - match: 'unknown setting [{setting}] please check that any required plugins are installed, or check the breaking changes documentation for removed settings'
    class: setting-invalid
    object: '{setting}'
    meaning: A setting in the environment or in elasticsearch.yml is misspelled or gone.
    fix: Remove or correct {setting}.
    source: elastic/elasticsearch AbstractScopedSettings.java
  - match: 'unable to authenticate user [{user}] for REST request [{path}]'
    class: wrong-credentials
    object: ELASTIC_PASSWORD
    meaning: Wrong password; ELASTIC_PASSWORD only applies on the first start with an empty volume.
    fix: Give the client the stored password. If it is lost, elasticsearch-reset-password sets a new one, which all clients of that user then need.
    source: deviantony/docker-elk#777
  - match: 'because "anyController" is null'
    class: program-bug
    object: cgroup
    meaning: The Java in this image cannot read the memory limits of a newer kernel, and stops.
    fix: Use a newer patch release of the same major version.
    source: seen in public reports
  - match: 'java.lang.OutOfMemoryError: Java heap space'
    class: out-of-memory
    object: ES_JAVA_OPTS
    meaning: The heap is too small for the workload.
    usual-fix: true
    fix: Raise -Xms and -Xmx in ES_JAVA_OPTS, at most to half of the memory limit.
    source: seen in public reports
  - match: 'exception during geoip databases update'
    role: noise
    meaning: It cannot reach the internet; only the geoip processor needs this.
  - match: 'this node is locked into cluster UUID [{}] and will not attempt further cluster bootstrapping'
    role: noise
    meaning: Normal on a node that belongs to a cluster.
  - match: 'Elasticsearch built-in security features are not enabled'
    role: noise
    meaning: A notice; the server runs without authentication.
  - match: 'Unable to lock JVM Memory: error=12, reason=Cannot allocate memory'
    role: noise
    meaning: The memlock limit is too low; this is not a memory shortage. If it stops the node, a bootstrap check reports it.
  - match: 'unable to install syscall filter'
    role: noise
    meaning: Normal in some containers; it runs.
  - match: 'received plaintext http traffic on an https channel, closing connection'
    role: noise
    meaning: A client used HTTP, but this server requires HTTPS. If it is your client, use https:// in its URL.
  - match: 'can not run elasticsearch as root'
    class: start-command-broken
    meaning: Elasticsearch refuses to run as root.
    fix: 'Remove user: root from the service, or end the Dockerfile with USER 1000. Make that user the owner of the data folder.'
    examples:
      match:
        - 'java.lang.RuntimeException: can not run elasticsearch as root'
  - match: 'Transport SSL must be enabled if security is enabled'
    class: setting-missing
    meaning: The nodes of a secured cluster must use TLS between them.
    fix: 'Create node certificates with elasticsearch-certutil, and set xpack.security.transport.ssl.enabled=true with their paths. For a single node, set discovery.type=single-node.'
    examples:
      match:
        - 'ERROR: bootstrap check failure [1] of [1]: Transport SSL must be enabled if security is enabled.'
  - match:
      - 'may not join a cluster comprising only nodes of version'
      - 'may not join a cluster with minimum system index mappings versions'
    class: cluster-membership
    meaning: The other nodes have finished an upgrade, so the cluster no longer admits this older node.
    fix: Give the older node the image of the other nodes, and keep its data folder.
    source: elastic/docs-content troubleshoot/elasticsearch/troubleshooting-upgrades.md @495c0ae5
    examples:
      match:
        - 'java.lang.IllegalStateException: node version [8.19.0] may not join a cluster comprising only nodes of version [9.1.0] or greater'
  - match: 'remote node version [{remote}] is incompatible with local node version [{local}]'
    class: protocol-mismatch
    meaning: The versions of two nodes are too far apart for them to talk to each other.
    fix: Upgrade the older node, one major version at a time, and keep its data folder.
    source: elastic/docs-content troubleshoot/elasticsearch/troubleshooting-upgrades.md @495c0ae5
    examples:
      match:
        - 'java.lang.IllegalStateException: handshake with [es02] failed: remote node version [8.10.0] is incompatible with local node version [9.1.0]'
  - match:
      - 'Cannot start this node because it holds metadata for indices with version'
      - 'cannot upgrade node because incompatible indices created with version'
    class: data-version
    meaning: Some indices were created two major versions ago, and this version cannot open them.
    fix: >-
      Start the node with the version that ran before, take a snapshot, and reindex what the Upgrade Assistant lists.
      Then upgrade again.
    source: elastic/docs-content troubleshoot/elasticsearch/troubleshooting-upgrades.md @495c0ae5
    examples:
      match:
        - 'java.lang.IllegalStateException: cannot upgrade node because incompatible indices created with version [6.8.0] exist, while the minimum compatible index version is [7.0.0].'
        - 'java.lang.IllegalStateException: Cannot start this node because it holds metadata for indices with version [6.8.0] with which this node of version [8.19.0] is incompatible.'
  - match: 'unknown secure setting [{setting}]'
    class: setting-invalid
    object: '{setting}'
    meaning: The keystore holds a setting that this version or its plugins do not know.
    fix: >-
      Install the plugin that {setting} belongs to. If it is obsolete or misspelt, copy elasticsearch.keystore, and
      remove that entry with elasticsearch-keystore.
    source: elastic/docs-content troubleshoot/monitoring/node-bootlooping.md @00134889
    examples:
      match:
        - 'java.lang.IllegalArgumentException: unknown secure setting [s3.client.default.acess_key]'
  - match: 'bootstrap checks failed. You must address the points described in the following {cause}'
    class: setting-invalid
    meaning: The host or the settings do not meet a requirement for production.
    fix: >-
      Correct what the lines with "bootstrap check failure" name. If the log lacks them, check that `sysctl
      vm.max_map_count` on the host is at least 262144, and that the ulimit nofile is at least 65535.
    source: elastic/docs-content deploy-manage/deploy/self-managed/install-elasticsearch-docker-prod.md @089e652d
    examples:
      match:
        - |
          elasticsearch-1  | ERROR: [2] bootstrap checks failed. You must address the points described in the following [2] lines before starting Elasticsearch.
          elasticsearch-1 exited with code 78

  - id: elasticsearch/bootstrap-checks
    title: 'Elasticsearch refuses to start: a bootstrap check fails'
    severity: error
    match:
      - 'bootstrap check failure [{n:int}]'
      - 'bootstrap checks failed. You must address the points'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Bootstrap] [es1] bootstrap check failure [1] of [1]: memory locking requested for elasticsearch process but memory is not locked'
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Bootstrap] [es1] [1] bootstrap checks failed. You must address the points described in the following lines before starting Elasticsearch.'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/circuit-breaker
    title: 'An Elasticsearch circuit breaker tripped: not enough heap'
    severity: error
    match:
      - 'CircuitBreakingException: [{breaker}] Data too large'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - 'org.elasticsearch.common.breaker.CircuitBreakingException: [parent] Data too large, data for [<http_request>] would be [1gb]'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/data-not-writable
    shows: denied-path
    title: 'Elasticsearch has no permission to write to its data folder'
    severity: error
    match:
      - 'AccessDeniedException: /usr/share/{path:path}'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - 'java.nio.file.AccessDeniedException: /usr/share/elasticsearch/data/node.lock'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/data-version
    title: 'The data was created by another version of Elasticsearch'
    severity: error
    match:
      - match: 'cannot upgrade a node from version [{old}] directly to version [{new}]'
        class: data-version
        any-program: true
      - 'cannot downgrade a node from version [{old}] to version [{new}]'
    fix: >-
      Start the version that wrote the data, {old}. To upgrade, take a snapshot and go through the last minor release
      of each major version.
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - 'java.lang.IllegalStateException: cannot upgrade a node from version [7.10.0] directly to version [9.0.0]'
        - 'java.lang.IllegalStateException: cannot downgrade a node from version [8.11.0] to version [8.5.0]'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/discovery-settings
    title: 'Elasticsearch has no discovery settings'
    severity: error
    match:
      - match: 'the default discovery settings are unsuitable for production use'
        class: setting-missing
        object: discovery.type
        meaning: The node listens on the network, but has no discovery settings.
        fix: For one node set discovery.type=single-node. For more, set discovery.seed_hosts, and cluster.initial_master_nodes only for the first start of a new cluster.
        source: elastic/elasticsearch bootstrap check
    also: [elasticsearch/bootstrap-checks]
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Bootstrap] [es1] bootstrap check failure [1] of [1]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/file-limit
    title: 'The open file limit is too low for Elasticsearch'
    severity: error
    match:
      - 'max file descriptors [{have:int}] for elasticsearch process is too low'
    also: [elasticsearch/bootstrap-checks]
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Bootstrap] [es1] bootstrap check failure [1] of [1]: max file descriptors [4096] for elasticsearch process is too low, increase to at least [65535]'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/flood-stage
    title: 'Disk usage made the Elasticsearch indices read-only'
    severity: error
    match:
      - 'flood stage disk watermark [{mark}] exceeded'
      - 'disk usage exceeded flood-stage watermark'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][WARN ][o.e.c.r.a.DiskThresholdMonitor] [es1] flood stage disk watermark [95%] exceeded on [abc][es1], all indices on this node will be marked read-only'
        - 'index [shop] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block];'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/high-watermark
    title: 'A disk of Elasticsearch is over its high watermark'
    severity: warning
    match:
      - 'high disk watermark [{mark}] exceeded'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][WARN ][o.e.c.r.a.DiskThresholdMonitor] [es1] high disk watermark [90%] exceeded on [abc][es1]'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/master-not-found
    title: 'Elasticsearch finds no master'
    severity: warning
    match:
      - 'master not discovered or elected yet'
      - match: 'master not discovered yet'
        class: cluster-membership
        object: discovery.seed_hosts
        meaning: The node cannot find enough other nodes to elect a master.
        fix: Start the other master nodes, and check cluster.name and discovery.seed_hosts. Only for a new cluster, set cluster.initial_master_nodes, or discovery.type=single-node for one node.
        source: seen in public reports
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][WARN ][o.e.c.c.ClusterFormationFailureHelper] [es1] master not discovered or elected yet, an election requires at least 2 nodes'
        - '[2026-01-05T10:00:00,000][WARN ][o.e.c.c.ClusterFormationFailureHelper] [es1] master not discovered yet: have discovered [{es1}]'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/max-map-count
    title: 'vm.max_map_count of the host is too low for Elasticsearch'
    severity: error
    match:
      - 'max virtual memory areas vm.max_map_count [{have:int}] is too low'
      - 'max virtual memory areas vm.max_map_count [{have:int}] likely too low'
    also: [elasticsearch/bootstrap-checks]
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Bootstrap] [es1] bootstrap check failure [1] of [1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'
        - '[2026-01-05T10:00:00,000][WARN ][o.e.b.BootstrapChecks] max virtual memory areas vm.max_map_count [65530] likely too low, increase to at least [262144]'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/node-locked
    title: 'Elasticsearch cannot lock its data folder'
    severity: error
    match:
      - 'failed to obtain node locks'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - 'java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/plain-to-tls
    title: 'A client sends plain HTTP to the TLS port of Elasticsearch'
    severity: error
    match:
      - 'received plaintext http traffic on an https channel'
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - '[2026-01-05T10:00:00,000][WARN ][o.e.x.s.t.n.SecurityNetty4HttpServerTransport] received plaintext http traffic on an https channel, closing connection'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'

  - id: elasticsearch/runs-as-root
    title: 'Elasticsearch refuses to run as root'
    severity: error
    match:
      - 'can not run elasticsearch as root'
    fix: Run the container as the image's own user, and make that user the owner of the data folder.
    source: 'elastic/elasticsearch server'
    examples:
      match:
        - 'java.lang.RuntimeException: can not run elasticsearch as root'
      no-match:
        - '[2026-01-05T10:00:00,000][INFO ][o.e.n.Node] [es1] initialized'
  - match: 'version not supported: {} maximum compatible index version is:'
    class: data-version
    meaning: A newer version of Elasticsearch created an index that this node cannot read.
    fix: Back up the node's data, and upgrade the node to the newest version in the cluster. Do not delete the index.
    source: elastic/docs-content troubleshoot/elasticsearch/troubleshooting-upgrades.md @495c0ae5
    examples:
      match:
        - 'java.lang.IllegalStateException: index [orders] version not supported: 9.1.0 maximum compatible index version is: 8.19.0'
  - match: 'invalid internal transport message format, got'
    class: protocol-mismatch
    object: xpack.security.transport.ssl.enabled
    meaning: The transport port received data in another protocol, often TLS from a node while this one has it turned off.
    fix: >-
      If the sender is a node, give every node a certificate and xpack.security.transport.ssl.enabled=true. Otherwise,
      point the sender to the HTTP port.
    source: elastic/docs-content troubleshoot/elasticsearch/security/trb-security-ssl.md @273ea86a
    examples:
      match:
        - 'java.io.StreamCorruptedException: invalid internal transport message format, got (16,3,3,0)'
  - match: 'were requested but cannot be used in this JVM'
    class: tls
    meaning: The TLS settings name cipher suites that this Java runtime lacks.
    fix: Remove the listed cipher suites from the TLS settings, and keep the others.
    source: elastic/docs-content troubleshoot/elasticsearch/security/trb-security-ssl.md @273ea86a
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Elasticsearch] [es01] unsupported ciphers [[TLS_RSA_WITH_3DES_EDE_CBC_SHA]] were requested but cannot be used in this JVM'
  - match: 'Neither a secret key nor a shared access token was set'
    class: setting-missing
    meaning: The keystore names an Azure account for snapshots, but has no key for it.
    fix: Add the key of that client, such as azure.client.default.key, to the keystore of every node.
    source: elastic/docs-content troubleshoot/monitoring/node-bootlooping.md @00134889
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Elasticsearch] [es01] SettingsException[Neither a secret key nor a shared access token was set.]'
  - match:
      - 'Limit of total fields [{}] in index [{}] has been exceeded'
      - 'Limit of total fields [{}] has been exceeded'
    class: limit-reached
    object: index.mapping.total_fields.limit
    meaning: A document would add more fields than its index allows, and is refused.
    fix: >-
      Raise index.mapping.total_fields.limit of that index moderately. If the documents have arbitrary keys, map that
      object as flattened in a new index.
    source: elastic/docs-content troubleshoot/elasticsearch/mapping-explosion.md @00bb817c
    examples:
      match:
        - 'java.lang.IllegalArgumentException: Limit of total fields [1000] in index [orders] has been exceeded'
  - match: 'failed to parse field [{field}] of type [{type}] in document with id'
    class: setting-invalid
    object: '{field}'
    meaning: The value of {field} in a document does not fit the type {type}, so the document is refused.
    fix: >-
      Correct the value in the sender. If the type is wrong, create a new index with the right mapping and reindex into
      it; keep the old index until you have checked the new one.
    source: elastic/docs-content troubleshoot/elasticsearch/failed-to-parse-field-of-type.md @07cf9d46
    examples:
      match:
        - '[2026-01-05T10:00:00,000][ERROR][o.e.b.Elasticsearch] [es01] failed to parse field [price] of type [long] in document with id ''17'''
  - match: 'Rollover alias [{alias}] can point to multiple indices, found duplicated alias'
    class: setting-invalid
    object: '{alias}'
    meaning: An index template also sets the rollover alias {alias}, so the index cannot roll over.
    fix: Remove {alias} from the aliases section of the index template, and keep it in index.lifecycle.rollover_alias.
    source: elastic/docs-content troubleshoot/elasticsearch/index-lifecycle-management-errors.md @110e657e
    examples:
      match:
        - 'java.lang.IllegalArgumentException: Rollover alias [logs] can point to multiple indices, found duplicated alias [[logs]] in index template [logs]'
  - match:
      - 'index.lifecycle.rollover_alias [{}] does not point to index [{index}]'
      - 'setting [index.lifecycle.rollover_alias] for index [{index}] is empty or not defined'
    class: setting-invalid
    object: index.lifecycle.rollover_alias
    meaning: The index {index} has no rollover alias that points to it, so its lifecycle policy has stopped.
    fix: >-
      Set index.lifecycle.rollover_alias of the index to an alias that points to it; GET _cat/aliases lists them. The
      policy then continues, so first check whether it would delete data that you need.
    source: elastic/docs-content troubleshoot/elasticsearch/index-lifecycle-management-errors.md @110e657e
    examples:
      match:
        - 'java.lang.IllegalArgumentException: index.lifecycle.rollover_alias [logs] does not point to index [logs-000001]'
        - 'java.lang.IllegalArgumentException: setting [index.lifecycle.rollover_alias] for index [logs-000001] is empty or not defined'
  - match: 'alias [{alias}] has more than one write index'
    class: setting-invalid
    object: '{alias}'
    meaning: Several indices are marked as the write index of the alias {alias}.
    fix: With the aliases API, set is_write_index to false for all but the index that should receive new documents.
    source: elastic/docs-content troubleshoot/elasticsearch/index-lifecycle-management-errors.md @110e657e
    examples:
      match:
        - 'java.lang.IllegalStateException: alias [logs] has more than one write index [logs-000001,logs-000002]'
  - match: 'org.elasticsearch.index.translog.TranslogCorruptedException'
    class: data-damaged
    replaces-data: true
    meaning: The transaction log of one shard is damaged. The other shards are not affected.
    fix: >-
      Check the disk, and find the index with GET _cluster/allocation/explain. If the shard has a replica, Elasticsearch
      recovers from it. Otherwise stop the node and copy its data folder. Then run elasticsearch-shard
      remove-corrupted-data for that shard, which loses the writes in that log, and follow its instructions. Compare the
      index's document count with your latest snapshot. Only if the snapshot is more complete, restore that one index.
    source: >-
      elastic/docs-content troubleshoot/elasticsearch/corruption-troubleshooting.md @18a1f707; Elasticsearch manual,
      elasticsearch-shard
    examples:
      match:
        - 'org.elasticsearch.index.translog.TranslogCorruptedException: translog from source [/usr/share/elasticsearch/data/indices/a1/0/translog] is corrupted'
      no-match:
        - 'org.elasticsearch.index.translog.TranslogCorruptedException: java.io.IOException: No space left on device'
  - match: 'org.elasticsearch.gateway.CorruptStateException'
    class: data-damaged
    replaces-data: true
    meaning: A file in the data folder differs from what Elasticsearch wrote.
    fix: >-
      Stop the node and copy its data folder. Check the disk, and that no other program changes these files. If the
      error names a file below indices/, only that index is damaged: recover it alone, from a replica or a snapshot. If
      the node cannot start, and the other nodes have a master and a replica of every shard, give it a new volume. Only
      otherwise restore a snapshot into a new volume, which lacks all later changes. Keep the old volume.
    source: elastic/docs-content troubleshoot/elasticsearch/corruption-troubleshooting.md @18a1f707
    examples:
      match:
        - 'org.elasticsearch.gateway.CorruptStateException: codec footer mismatch (file truncated?)'
      no-match:
        - 'org.elasticsearch.gateway.CorruptStateException: java.io.IOException: No space left on device'
