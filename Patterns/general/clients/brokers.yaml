# Kafka and RabbitMQ errors that their clients report.
rules:
  - match:
      - 'NoBrokersAvailable'
      - 'client has run out of available brokers'
      - 'Connection to node -1 ({}) could not be established'
    class: connection-refused
    title: The client cannot reach a Kafka broker
    meaning: >-
      The broker is still starting, or the client cannot reach the bootstrap address or the address that the broker
      advertises.
    fix: >-
      Use the broker's service name in the bootstrap servers and in KAFKA_ADVERTISED_LISTENERS, and wait until the
      broker is healthy.
    examples:
      match:
        - 'kafka.errors.NoBrokersAvailable: NoBrokersAvailable'
        - 'WARN Connection to node -1 (kafka/172.20.0.3:9092) could not be established. Broker may not be available.'

  - match:
      - 'Timed out waiting for a node assignment'
      - 'not present in metadata after'
    class: peer-unreachable
    title: The Kafka client gets no answer from a broker
    meaning: After the first contact, clients connect to the address that the broker advertises.
    fix: >-
      Check that the client can reach the address in KAFKA_ADVERTISED_LISTENERS, that both use the same security
      protocol, and that the topic exists.
    examples:
      match:
        - 'org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment. Call: listTopics'

  - match:
      - 'UNKNOWN_TOPIC_OR_PARTITION'
      - 'This server does not host this topic-partition'
    class: database-not-prepared
    title: The Kafka topic does not exist
    meaning: It has not been created yet, or its name is misspelled.
    fix: Check the name, and create the topic with `kafka-topics --create` before its clients start.
    examples:
      match:
        - 'KafkaJSProtocolError: This server does not host this topic-partition'

  - match: 'Replication factor: {} larger than available brokers'
    class: limit-reached
    title: A topic needs more Kafka brokers than are running
    meaning: Its replication factor exceeds the number of brokers. Internal topics use 3 by default.
    fix: >-
      Start the missing brokers. If there is only one by design, set the topic's replication factor and
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR to 1.
    examples:
      match:
        - 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.'

  - match: 'RecordTooLargeException'
    class: limit-reached
    title: A Kafka message is too large
    meaning: Producers and brokers each accept about 1 MB by default.
    fix: >-
      Send smaller messages, or increase both max.request.size of the producer and max.message.bytes of the topic.
    examples:
      match:
        - 'org.apache.kafka.common.errors.RecordTooLargeException: The message is 2097240 bytes when serialized'

  - match: 'TOPIC_AUTHORIZATION_FAILED'
    class: refused-by-policy
    title: The Kafka user may not use the topic
    meaning: No ACL allows this operation for the user.
    fix: Check the topic's name, and grant the user access to that topic with kafka-acls.
    examples:
      match:
        - 'ERROR Error while fetching metadata: orders=TOPIC_AUTHORIZATION_FAILED'

  - match: 'PRECONDITION_FAILED - inequivalent arg'
    class: setting-invalid
    title: A queue or exchange already exists with other settings
    meaning: RabbitMQ does not change an existing queue or exchange when a client declares it again.
    fix: Declare it with the current value that the message shows, or use a new name and move the messages there.
    examples:
      match:
        - 'pika.exceptions.ChannelClosedByBroker: (406, "PRECONDITION_FAILED - inequivalent arg ''durable'' for queue ''jobs'' in vhost ''/'': received ''true'' but current is ''false''")'

  - match: 'delivery acknowledgement on channel {} timed out'
    class: limit-reached
    title: A consumer took too long to acknowledge a message
    meaning: RabbitMQ closes the channel after consumer_timeout, which is 30 minutes by default.
    fix: Increase consumer_timeout in rabbitmq.conf beyond the longest job, or lower the prefetch count.
    examples:
      match:
        - 'amqp.exceptions.PreconditionFailed: (406) PRECONDITION_FAILED - delivery acknowledgement on channel 1 timed out.'

  - match:
      - 'NOT_FOUND - no queue ''{name}'' in vhost ''{}'''
      - 'NOT_FOUND - no exchange ''{name}'' in vhost'
    class: database-not-prepared
    title: The RabbitMQ queue or exchange {name} does not exist
    meaning: The client uses it before anything has declared it.
    fix: Declare {name} in the client before using it, and check the name of the virtual host.
    examples:
      match:
        - 'pika.exceptions.ChannelClosedByBroker: (404, "NOT_FOUND - no queue ''jobs'' in vhost ''/''")'

  - match: 'NOT_ALLOWED - vhost {name} not found'
    class: database-not-prepared
    title: The RabbitMQ virtual host does not exist
    meaning: The path of the AMQP URL names the virtual host. The default one is written as %2F.
    fix: >-
      Correct the URL, or create the virtual host with `rabbitmqctl add_vhost` and give the user permissions on it.
    examples:
      match:
        - 'amqp.exceptions.NotAllowed: Connection.open: (530) NOT_ALLOWED - vhost shop not found'

  - match: 'exceptions.AMQPConnectionError$'
    class: connection-refused
    title: The client cannot connect to RabbitMQ
    meaning: RabbitMQ takes several seconds to start, and localhost in a container is the container itself.
    fix: >-
      Check that the host is RabbitMQ's service name. Wait for it with a health check and condition: service_healthy, or
      retry the connection.
    examples:
      match:
        - |
          app-1  | pika.exceptions.AMQPConnectionError
          app-1 exited with code 1
