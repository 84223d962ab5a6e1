product: kafka
images: [apache/kafka, apache/kafka-native, confluentinc/cp-kafka, confluentinc/confluent-local, confluentinc/cp-server, bitnami/kafka, bitnamilegacy/kafka, wurstmeister/kafka, debezium/kafka]
ready:
  - 'Kafka Server started'
  - '[KafkaServer id={}] started'
refuses:
  - says: 'Command [/usr/local/bin/dub ensure {variable}] FAILED'
    class: setting-missing
    object: '{variable}'
    means: The Confluent image wants this variable before it starts.
    fix: Set {variable} under environment:. For CLUSTER_ID, `docker compose -f {compose-file} run --rm --no-deps --entrypoint kafka-storage {service} random-uuid` makes one.
    source: seen in public reports
  - says: '{variable} environment variable not set'
    class: setting-missing
    object: '{variable}'
    means: The official image needs this variable as soon as any own setting is given; CLUSTER_ID and KAFKA_SSL_ names are the frequent ones.
    fix: Set the variable. With any KAFKA_ variable the whole default configuration is dropped, so give process roles, node id, listeners and voters together.
    source: apache/kafka docker/docker_official_images/3.7.0/jvm/resources/common-scripts/configure @1eb76443
  - says: 'KAFKA_ADVERTISED_LISTENERS is not supported on a KRaft controller.'
    class: setting-invalid
    object: KAFKA_ADVERTISED_LISTENERS
    means: A node with only the controller role may not advertise listeners.
    fix: Remove the variable on that service.
    source: apache/kafka docker/docker_official_images/3.7.0/jvm/resources/common-scripts/configure @1eb76443
  - says: 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.'
    class: setting-invalid
    object: KAFKA_ADVERTISED_LISTENERS
    means: Clients are told this address, so it must be one that they can reach.
    fix: Keep 0.0.0.0 in KAFKA_LISTENERS and advertise the service name (and localhost on a second listener for the host).
    source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala @1eb76443
  - says: 'advertised.listeners listener names must be equal to or a subset of the ones defined in listeners.'
    class: setting-invalid
    object: advertised.listeners
    means: A name like EXTERNAL is advertised but not listened on.
    fix: Use the same names before :// in both variables and in KAFKA_LISTENER_SECURITY_PROTOCOL_MAP.
    source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala @1eb76443
  - says: "If process.roles contains the 'controller' role, the node id {} must be included in the set of voters controller.quorum.voters={voters}"
    class: setting-missing
    object: controller.quorum.voters
    means: The node's own number is not in the list of voters.
    fix: Make KAFKA_NODE_ID one of the numbers in KAFKA_CONTROLLER_QUORUM_VOTERS (1@kafka:9093).
    source: apache/kafka core/src/main/scala/kafka/server/KafkaConfig.scala @1eb76443
  - says: 'Missing required configuration `zookeeper.connect` which has no default value.'
    class: setting-missing
    object: zookeeper.connect
    means: Neither ZooKeeper nor KRaft is configured.
    fix: Set KAFKA_PROCESS_ROLES and its companions, or KAFKA_ZOOKEEPER_CONNECT on versions before 4.0.
    versions: "<4.0"
    source: apache/kafka clients/src/main/java/org/apache/kafka/common/config/ConfigDef.java @1eb76443
  - says: "doesn't match stored clusterId Some"
    class: cluster-membership
    object: meta.properties
    means: 'The data folder belongs to another cluster: ZooKeeper was made anew and Kafka kept its volume, or the other way round.'
    fix: Mount the ZooKeeper data that belongs to this broker. A new ZooKeeper volume has another cluster id; deleting the volume of the broker loses all topics.
    versions: "<4"
    source: seen in public reports
  - says: 'Invalid cluster.id in: {path}. Expected {new}, but read {old}'
    class: cluster-membership
    object: cluster.id
    means: CLUSTER_ID changed since the volume was formatted.
    fix: Set the old id again (it is the last word of the line).
    source: apache/kafka metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java @1eb76443
  - says: 'No `meta.properties` found in {path} (have you run `kafka-storage.sh` to format the directory?)'
    class: file-missing
    object: meta.properties
    means: The log folder was never formatted, for instance when the start script of the image is replaced.
    fix: Check that the volume with the existing data is mounted at {path}. For a new broker, keep the command of the image, which formats the folder.
    source: apache/kafka core/src/main/scala/kafka/server/KafkaRaftServer.scala @1eb76443
  - says: 'Failed to acquire lock on file .lock in {path}. A Kafka instance in another process or thread is using this directory.'
    class: data-locked
    object: '{path}'
    means: Two brokers mount the same volume, or the old one is still stopping.
    fix: One volume for each broker.
    source: apache/kafka core/src/main/scala/kafka/log/LogManager.scala @1eb76443
  - says: '{path} file not writable'
    class: path-not-permitted
    object: '{path}'
    means: The start script must write the configuration into this folder, and may not.
    fix: 'Run it as the user of the image, without read_only: true, and mount your own settings at /mnt/shared/config, not at {path}.'
    source: apache/kafka docker/docker_official_images/3.7.0/jvm/resources/common-scripts/configure @1eb76443
  - says: 'Socket server failed to bind to {host}:{port}: Address already in use.'
    class: port-taken
    object: '{port}'
    means: Two listeners have the same port, or another process has it.
    fix: Give every listener its own port.
    source: apache/kafka core/src/main/scala/kafka/network/SocketServer.scala @1eb76443
  - says: 'Socket server failed to bind to {host}:{port}: {cause}'
    class: setting-invalid
    object: KAFKA_LISTENERS
    means: KAFKA_LISTENERS names an address that is not one of this container.
    fix: Listen on 0.0.0.0 and put the name into KAFKA_ADVERTISED_LISTENERS.
    source: apache/kafka core/src/main/scala/kafka/network/SocketServer.scala @1eb76443
  - says: 'Shutdown broker because all log dirs in {path} have failed'
    class: disk-full
    object: '{path}'
    means: 'The log folder cannot be written any more: full disk, lost mount or rights; the first error stands above.'
    fix: Repair the disk or the rights, then start again.
    source: apache/kafka core/src/main/scala/kafka/log/LogManager.scala @1eb76443
  - says: 'This broker ID is already in use.'
    class: cluster-membership
    means: Two brokers have the same node id, or the old session has not ended yet.
    fix: Give every broker its own KAFKA_NODE_ID; after a quick restart wait for some seconds.
    source: apache/kafka clients/src/main/java/org/apache/kafka/common/protocol/Errors.java @1eb76443
  - says: 'Replication factor: {} larger than available brokers:'
    class: limit-reached
    object: offsets.topic.replication.factor
    means: A topic wants more copies than there are brokers; the internal ones want three by default.
    fix: With one broker set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR and KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR to 1.
    source: apache/kafka server-common/src/main/java/org/apache/kafka/admin/AdminUtils.java @1eb76443
  - says: 'Connection to node {} ({host}/{}:{port}) could not be established. Node may not be available.'
    class: connection-refused
    object: '{host}'
    means: A client or broker cannot reach the address that is advertised, localhost being the classic.
    fix: Advertise the service name for other containers and localhost only on the port published for the host.
    source: apache/kafka clients/src/main/java/org/apache/kafka/clients/NetworkClient.java @1eb76443
  - says: "Configured broker.id {new} doesn't match stored broker.id"
    class: cluster-membership
    object: '{new}'
    means: The number of this broker differs from the one in its data folder.
    fix: Set KAFKA_BROKER_ID to the stored number.
    versions: "<4"
    source: apache/kafka KafkaServer.scala
  - says: 'Stored node id {old}'
    class: cluster-membership
    object: '{old}'
    means: The node id differs from the one in the data folder.
    fix: Set KAFKA_NODE_ID to the stored number.
    source: apache/kafka MetaPropertiesEnsemble.java @1eb76443
  - says: 'Each listener must have a different'
    class: setting-invalid
    object: KAFKA_LISTENERS
    means: Two listeners have the same port or name.
    fix: Give each listener in KAFKA_LISTENERS its own port and name.
    source: apache/kafka core/src/main/scala/kafka/utils/CoreUtils.scala @1eb76443
harmless:
  - says: 'not set. Setting it to default value: "{}"'
    why: The official image tells its defaults.
  - says: 'Recovering unflushed segment'
    why: After a hard stop it reads its logs again.
data:
  - {path: /var/lib/kafka/data, uid: 1000, note: 'Confluent and official image (uid 1000, appuser); apache/kafka without settings writes to /tmp/kraft-combined-logs'}
  - {path: /bitnami/kafka, uid: 1001, note: Bitnami images}
