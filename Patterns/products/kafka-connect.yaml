product: kafka-connect
images: [confluentinc/cp-kafka-connect, confluentinc/cp-kafka-connect-base, debezium/connect, quay.io/debezium/connect]
rules:
  - match: 'Finished starting connectors and tasks'
    role: ready
  - match: 'Connection to node -1 ({address}) could not be established'
    class: connection-refused
    object: '{address}'
    meaning: Kafka does not answer at that address.
    fix: Set CONNECT_BOOTSTRAP_SERVERS (BOOTSTRAP_SERVERS for Debezium) to the name and port of the internal listener, for instance kafka:29092.
    source: apache/kafka
  - match: 'Failed to find any class that implements Connector and which name matches'
    class: module-missing
    object: plugin.path
    meaning: The connector is not installed.
    fix: Install it below the folder in CONNECT_PLUGIN_PATH and restart.
    source: apache/kafka
