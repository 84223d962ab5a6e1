product: kafka
images: [apache/kafka, apache/kafka-native, confluentinc/cp-kafka, confluentinc/confluent-local, confluentinc/cp-server, bitnami/kafka, bitnamilegacy/kafka, wurstmeister/kafka, debezium/kafka]
image-names: [kafka, cp-kafka, cp-server]
repository: https://github.com/apache/kafka
data:
  - {path: /var/lib/kafka/data, uid: 1000, note: 'where a volume is usually mounted, and KAFKA_LOG_DIRS points'}
  - {path: /bitnami/kafka, uid: 1001, of: bitnami, store: true}
  - {path: /tmp/kafka-logs, uid: appuser, store: true, variable: KAFKA_LOG_DIRS}
  - {path: /var/lib/kafka/data, uid: appuser, of: confluentinc, store: true, volume: true, variable: KAFKA_LOG_DIRS}
rules:
  - match: 'Kafka Server started'
    role: ready
    any-program: true
  - match: 'Command [/usr/local/bin/dub ensure {variable}] FAILED'
    class: setting-missing
    object: '{variable}'
    meaning: The Confluent image requires this variable to start.
    fix: >-
      Set {variable} under environment:. For CLUSTER_ID, a broker with data needs the old one from meta.properties. For
      a new cluster, `docker compose -f {compose-file} run --rm --no-deps --entrypoint kafka-storage {service}
      random-uuid` makes one.
    source: seen in public reports
    examples:
      match:
        - |
          kafka-1  | Command [/usr/local/bin/dub ensure CLUSTER_ID] FAILED
          kafka-1 exited with code 1
  - match: '{variable} environment variable not set'
    class: setting-missing
    object: '{variable}'
    meaning: The official image needs this variable as soon as any custom setting is given; CLUSTER_ID and KAFKA_SSL_ names are the frequent ones.
    fix: Set the variable. With any KAFKA_ variable the whole default configuration is dropped, so give process roles, node id, listeners and voters together.
    source: apache/kafka docker/docker_official_images/3.7.0/jvm/resources/common-scripts/configure @1eb76443
  - match: 'KAFKA_ADVERTISED_LISTENERS is not supported on a KRaft controller.'
    class: setting-invalid
    object: KAFKA_ADVERTISED_LISTENERS
    meaning: A node with only the controller role may not advertise listeners.
    fix: Remove the variable on that service.
    source: apache/kafka docker/docker_official_images/3.7.0/jvm/resources/common-scripts/configure @1eb76443
  - match: 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.'
    class: setting-invalid
    object: KAFKA_ADVERTISED_LISTENERS
    meaning: Clients are told this address, so it must be one that they can reach.
    fix: Advertise the service name (and localhost on a second listener for the host). In KAFKA_LISTENERS, write the controller's listener without 0.0.0.0, as CONTROLLER://:9093, since 3.9.0 advertises it too.
    source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala @1eb76443
  - match: 'advertised.listeners listener names must be equal to or a subset of the ones defined in listeners.'
    class: setting-invalid
    object: advertised.listeners
    meaning: A name like EXTERNAL is advertised but not listened on.
    fix: Use the same names before :// in both variables and in KAFKA_LISTENER_SECURITY_PROTOCOL_MAP.
    source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala @1eb76443
  - match: "If process.roles contains the 'controller' role, the node id {} must be included in the set of voters controller.quorum.voters={voters}"
    class: setting-missing
    object: controller.quorum.voters
    meaning: The node's own ID is not in the list of voters.
    fix: Make KAFKA_NODE_ID one of the numbers in KAFKA_CONTROLLER_QUORUM_VOTERS (1@kafka:9093).
    source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala @1eb76443
  - match: 'Missing required configuration `zookeeper.connect` which has no default value.'
    class: setting-missing
    object: zookeeper.connect
    meaning: Neither ZooKeeper nor KRaft is configured.
    fix: Set KAFKA_PROCESS_ROLES and the related variables, or KAFKA_ZOOKEEPER_CONNECT on versions before 4.0.
    versions: "<4.0"
    source: apache/kafka clients/src/main/java/org/apache/kafka/common/config/ConfigDef.java @1eb76443
  - match: "doesn't match stored clusterId Some"
    class: cluster-membership
    object: meta.properties
    meaning: 'The data folder belongs to another cluster: ZooKeeper was recreated and Kafka kept its volume, or the other way round.'
    fix: Mount the ZooKeeper data that belongs to this broker. A new ZooKeeper volume has another cluster id; deleting the volume of the broker loses all topics.
    versions: "<4"
    source: seen in public reports
  - match: 'Invalid cluster.id in: {path}. Expected {new}, but read {old}'
    class: cluster-membership
    object: cluster.id
    meaning: CLUSTER_ID changed since the volume was formatted.
    fix: Set the old id again (it is the last word of the line).
    source: apache/kafka metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java @1eb76443
  - match: 'No `meta.properties` found in {path} (have you run `kafka-storage.sh` to format the directory?)'
    class: file-missing
    object: meta.properties
    meaning: The log folder was never formatted, for instance when the start script of the image is replaced.
    fix: Check that the volume with the existing data is mounted at {path}. For a new broker, keep the command of the image, which formats the folder.
    source: apache/kafka core/src/main/scala/kafka/server/KafkaRaftServer.scala @1eb76443
  - match: 'Failed to acquire lock on file .lock in {path}. A Kafka instance in another process or thread is using this directory.'
    class: data-locked
    any-program: true
    object: '{path}'
    meaning: Two brokers mount the same volume, or the old one is still stopping.
    fix: Give each broker its own volume. The old volume has the data, so leave it with the one that wrote it.
    source: apache/kafka core/src/main/scala/kafka/log/LogManager.scala @1eb76443
    examples:
      match:
        - |
          kafka-1  | Failed to acquire lock on file .lock in /var/lib/kafka/data. A Kafka instance in another process or thread is using this directory.
          kafka-1 exited with code 1
  - match: '{path} file not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: The start script needs to write the configuration to this folder but lacks permission.
    fix: >-
      Mount your own settings at /mnt/shared/config, not at {path}. If the container is read-only or has another user,
      mount a named volume at {path} that this user owns.
    source: apache/kafka docker/docker_official_images/3.7.0/jvm/resources/common-scripts/configure @1eb76443
    examples:
      match:
        - |
          kafka-1  | /opt/kafka/config/ file not writable
          kafka-1 exited with code 1
  - match: 'Socket server failed to bind to {host}:{port}: Address already in use.'
    class: port-taken
    object: '{port}'
    meaning: Two listeners have the same port, or another process has it.
    fix: Give every listener its own port.
    source: apache/kafka core/src/main/scala/kafka/network/SocketServer.scala @1eb76443
  - match: 'Socket server failed to bind to {host}:{port}: {cause}'
    class: setting-invalid
    object: KAFKA_LISTENERS
    meaning: KAFKA_LISTENERS contains an address that does not belong to this container.
    fix: Listen on 0.0.0.0 and put the name into KAFKA_ADVERTISED_LISTENERS.
    source: apache/kafka core/src/main/scala/kafka/network/SocketServer.scala @1eb76443
  - match: 'Shutdown broker because all log dirs in {path} have failed'
    class: disk-full
    object: '{path}'
    meaning: 'The log folder cannot be written any more: full disk, lost mount or permissions; the first error is logged above.'
    fix: Repair the disk or the permissions, then start again.
    source: apache/kafka core/src/main/scala/kafka/log/LogManager.scala @1eb76443
  - match: 'This broker ID is already in use.'
    class: cluster-membership
    meaning: Two brokers have the same node id, or the old session has not ended yet.
    fix: >-
      Give every broker its own KAFKA_NODE_ID; one that has data must keep its old id. After a quick restart wait for
      some seconds.
    source: apache/kafka clients/src/main/java/org/apache/kafka/common/protocol/Errors.java @1eb76443
    examples:
      match:
        - |
          kafka-1  | This broker ID is already in use.
          kafka-1 exited with code 1
  - match: 'Replication factor: {} larger than available brokers:'
    class: limit-reached
    object: offsets.topic.replication.factor
    meaning: A topic requires more replicas than there are brokers; internal topics require three by default.
    fix: With one broker set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR and KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR to 1.
    source: apache/kafka server-common/src/main/java/org/apache/kafka/admin/AdminUtils.java @1eb76443
  - match: 'Connection to node {} ({host}/{}:{port}) could not be established. Node may not be available.'
    class: connection-refused
    any-program: true
    object: '{host}'
    meaning: A client or broker cannot reach the address that is advertised, typically localhost.
    usual-fix: true
    fix: Advertise the service name for other containers and localhost only on the port published for the host.
    source: apache/kafka clients/src/main/java/org/apache/kafka/clients/NetworkClient.java @1eb76443
  - match: 'Stored node id {old}'
    class: cluster-membership
    object: '{old}'
    meaning: The node id differs from the one in the data folder.
    fix: Set KAFKA_NODE_ID to the stored number.
    source: apache/kafka MetaPropertiesEnsemble.java @1eb76443
  - match: 'Each listener must have a different'
    class: setting-invalid
    object: KAFKA_LISTENERS
    meaning: Two listeners have the same port or name.
    fix: Give each listener in KAFKA_LISTENERS its own port and name.
    source: apache/kafka core/src/main/scala/kafka/utils/CoreUtils.scala @1eb76443
  - match: 'not set. Setting it to default value: "{}"'
    role: noise
    meaning: The official image prints its defaults.
  - match: 'Recovering unflushed segment'
    role: noise
    meaning: After a hard stop it reads its logs again.
  - match: 'inter.broker.listener.name must be a listener name defined in advertised.listeners'
    class: setting-invalid
    meaning: The listener that brokers use between them is not advertised.
    fix: 'Set KAFKA_INTER_BROKER_LISTENER_NAME to one of the names in KAFKA_ADVERTISED_LISTENERS.'
    examples:
      match:
        - 'ERROR inter.broker.listener.name must be a listener name defined in advertised.listeners'
  - match: 'No security protocol defined for listener {name}'
    class: setting-missing
    meaning: Each custom listener name must be mapped to a protocol.
    fix: 'Add {name} with its protocol to KAFKA_LISTENER_SECURITY_PROTOCOL_MAP.'
    examples:
      match:
        - 'java.lang.IllegalArgumentException: No security protocol defined for listener INTERNAL'
  - match: 'Missing required configuration "process.roles"'
    class: setting-missing
    object: KAFKA_PROCESS_ROLES
    meaning: Kafka 4 runs only in KRaft mode, without ZooKeeper, and the settings for that mode are missing.
    fix: >-
      For a new broker, set KAFKA_PROCESS_ROLES, KAFKA_NODE_ID and the settings of the controller. If its data was
      written with ZooKeeper, go back to the version that ran before, and migrate to KRaft on 3.9 first.
    versions: ">=4.0"
    source: apache/kafka docs/getting-started/upgrade.md @01c9fc03; the wording is from public reports
    examples:
      match:
        - 'Exception in thread "main" org.apache.kafka.common.config.ConfigException: Missing required configuration "process.roles" which has no default value.'

  - id: kafka/advertised-loopback
    title: 'A Kafka client cannot connect to a broker on localhost'
    severity: warning
    match:
      - 'Connection to node {id:int} (localhost/{:ip}:{port:port}) could not be established'
      - 'Connect to ipv4#127.0.0.1:{port:port} failed'
    unless:
      - 'Connection to node -'
    proves: 'advertised.listeners gives localhost as the address of a broker with a real node id.'
    also: [app/refused, kafka/advertised-unreachable]
    source: 'apache/kafka core and clients'
    examples:
      match:
        - '[2026-01-05 10:00:00,000] WARN [Producer clientId=producer-1] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Broker may not be available.'
        - '%3|1767607200.000|FAIL|rdkafka#producer-1| [thrd:localhost:9092/1]: localhost:9092/1: Connect to ipv4#127.0.0.1:9092 failed: Connection refused'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/advertised-meta-address
    title: 'Kafka is configured to advertise 0.0.0.0'
    severity: error
    match:
      - 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'java.lang.IllegalArgumentException: requirement failed: advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/advertised-unreachable
    title: 'A Kafka client cannot reach a broker'
    severity: warning
    match:
      - 'could not be established. {}roker may not be available'
      - 'could not be established. Node may not be available'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - '[2026-01-05 10:00:00,000] WARN [Producer clientId=producer-1] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Broker may not be available. (org.apache.kafka.clients.NetworkClient)'
        - '[2026-01-05 10:00:00,000] WARN [AdminClient clientId=a] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Node may not be available.'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/bootstrap-unresolved
    title: 'A Kafka client cannot resolve the name of a broker'
    severity: warning
    match:
      - 'Couldn''t resolve server {unresolved:host}:{:port} from bootstrap.servers'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - '[2026-01-05 10:00:00,000] WARN Couldn''t resolve server kafkaa:9092 from bootstrap.servers as DNS resolution failed for kafkaa (org.apache.kafka.clients.ClientUtils)'
      no-match:
        - '[2026-01-05 10:00:00,000] WARN [AdminClient clientId=a] Connection to node 1 (kafka/172.20.0.3:9092) could not be established. Node may not be available.'

  - id: kafka/broker-id-mismatch
    title: 'The Kafka data belongs to another broker'
    severity: error
    match:
      - match: 'Configured broker.id {id:int} doesn''t match stored broker.id'
        class: cluster-membership
        object: '{id}'
        meaning: The ID of this broker differs from the one in its data folder.
        fix: Set KAFKA_BROKER_ID to the stored number.
        versions: "<4"
        source: apache/kafka KafkaServer.scala
      - 'Stored node id {stored:int} doesn''t match previous node id'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'kafka.common.InconsistentBrokerIdException: Configured broker.id 2 doesn''t match stored broker.id Some(1) in meta.properties.'
        - 'java.lang.RuntimeException: Stored node id 1 doesn''t match previous node id 2 in /var/lib/kafka/data/meta.properties'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/cluster-id-mismatch
    title: 'The Kafka data belongs to another cluster'
    severity: error
    match:
      - 'The Cluster ID {got:word} doesn''t match stored clusterId {stored:word} in meta.properties'
      - 'Invalid cluster.id in: {file:path} Expected {wanted:word}, but read {stored:word}'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'kafka.common.InconsistentClusterIdException: The Cluster ID abc doesn''t match stored clusterId Some(xyz) in meta.properties. The broker is trying to join the wrong cluster.'
        - 'java.lang.RuntimeException: Invalid cluster.id in: /var/lib/kafka/data/meta.properties. Expected abc, but read xyz'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/cluster-id-missing
    title: 'Kafka has no cluster id'
    severity: error
    match:
      - 'CLUSTER_ID is required'
      - 'environment variable "CLUSTER_ID" is not set'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'CLUSTER_ID is required.'
        - '===> environment variable "CLUSTER_ID" is not set'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/data-not-writable
    shows: denied-path
    title: 'Kafka cannot write to its data folder'
    severity: error
    match:
      - 'Error while writing meta.properties'
      - 'is writable FAILED'
      - 'is not writable. Mount volume'
      - 'Failed to create or validate data directory'
    source: 'apache/kafka core and clients'
    examples:
      match:
        - '[2026-01-05 10:00:00,000] ERROR Error while writing meta.properties file /var/lib/kafka/data: Permission denied'
        - 'Check if /var/lib/kafka/data is writable FAILED'
        - 'Command [/usr/local/bin/dub path /var/lib/kafka/data writable] FAILED ! /var/lib/kafka/data is not writable. Mount volume with the right owner'
        - '[2026-01-05 10:00:00,000] ERROR Failed to create or validate data directory /var/lib/kafka/data (kafka.server.LogDirFailureChannel)'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/isr-shrinks
    title: 'Kafka replicas fall behind'
    severity: warning
    match:
      - 'Shrinking ISR from '
    check: Check that the brokers that left the list run, and look at their CPU, disk and network load.
    source: 'apache/kafka core and clients'
    examples:
      match:
        - '[2026-01-05 10:00:00,000] INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2 to 1.'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/node-exists
    title: "ZooKeeper still has the broker's previous session"
    severity: neutral
    match:
      - 'KeeperErrorCode = NodeExists'
    fix: >-
      Wait until ZooKeeper ends the previous session, after zookeeper.session.timeout.ms, and start the broker again.
      If the error stays, another broker has the same id.
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/ready
    shows: ready
    title: 'Kafka has started'
    severity: info
    match:
      - match: '[KafkaServer id={id:int}] started'
        role: ready
      - '[KafkaRaftServer nodeId={id:int}] Kafka Server started'
    identifies: true
    source: 'apache/kafka core and clients'
    examples:
      match:
        - '[2026-01-05 10:00:00,000] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)'
        - '[2026-01-05 10:00:00,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/replication-factor
    title: 'A Kafka topic asks for more replicas than there are brokers'
    severity: error
    match:
      - 'Replication factor: {factor:int} larger than available brokers: {brokers:int}'
      - 'Unable to replicate the partition {factor:int} time(s)'
    fix: >-
      Start the missing brokers. With a single broker, set the topic's replication factor to 1; for the internal topic
      that is KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR.
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.'
        - 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Unable to replicate the partition 3 time(s): The target replication factor of 3 cannot be reached because only 1 broker(s) are registered.'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - id: kafka/zookeeper-timeout
    title: 'Kafka cannot reach ZooKeeper'
    severity: error
    match:
      - 'Timed out waiting for connection while in state: CONNECTING'
    check: Check that ZooKeeper runs, and that KAFKA_ZOOKEEPER_CONNECT has its service name and inner port.
    source: 'apache/kafka core and clients'
    examples:
      match:
        - 'kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING'
      no-match:
        - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'

  - match: "node already exists and owner '{}' does not match current session"
    class: data-locked
    title: ZooKeeper still has the broker's previous session
    meaning: The broker's id is registered until that session expires.
    fix: >-
      Wait until ZooKeeper ends the previous session, after zookeeper.session.timeout.ms, and start the broker again.
      If the error stays, another broker has the same id.
    source: apache/kafka core KafkaZkClient
    examples:
      match:
        - "ERROR Error while creating ephemeral at /brokers/ids/7, node already exists and owner '72' does not match current session '73' (kafka.zk.KafkaZkClient$CheckedEphemeral)"
