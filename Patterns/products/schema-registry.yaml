product: schema-registry
images: [confluentinc/cp-schema-registry]
repository: https://github.com/confluentinc/schema-registry
rules:
  - match: 'Server started, listening for requests'
    role: ready
  - match: 'Timed out trying to create or validate schema topic configuration'
    class: connection-refused
    object: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS
    meaning: Kafka does not answer, or advertises an address that this container cannot reach.
    fix: Set SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS to the internal listener of Kafka, for instance PLAINTEXT://kafka:29092.
    source: confluentinc/schema-registry core/src/main/java/io/confluent/kafka/schemaregistry @794611bd
  - match: 'Failed trying to create or validate schema topic configuration'
    class: connection-refused
    object: _schemas
    meaning: The schema topic cannot be created; the next lines say why.
    fix: With one broker, set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 on Kafka.
    source: confluentinc/schema-registry core/src/main/java/io/confluent/kafka/schemaregistry @794611bd
