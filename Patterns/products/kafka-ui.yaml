product: kafka-ui
images: [provectuslabs/kafka-ui, ghcr.io/kafbat/kafka-ui, kafbat/kafka-ui]
repository: https://github.com/kafbat/kafka-ui
rules:
  - match: 'Started KafkaUiApplication in'
    role: ready
  - class: connection-refused
    match:
      - 'Error while creating AdminClient for the cluster {name}'
      - 'Error while creating AdminClient for Cluster {name}'
    object: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS
    meaning: 'The brokers of the cluster {name} cannot be reached.'
    fix: "Use the broker's service name and its container port, such as kafka:29092, and check that this address appears in the broker's advertised listeners."
    source: kafbat/kafka-ui api/src/main/java/io/kafbat/ui/service/AdminClientServiceImpl.java @ab8c9ceb
  - match: 'Connection to node {id} (localhost/127.0.0.1:{port}) could not be established. Broker may not be available.'
    class: setting-invalid
    object: KAFKA_ADVERTISED_LISTENERS
    meaning: The broker advertises localhost, which for its clients is not the broker's container.
    fix: At the broker, advertise one listener with its service name for containers and one with localhost for the host.
    source: kafbat/kafka-ui#817
  - match: "Application config isn't valid. Two clusters can't have the same name"
    class: setting-invalid
    object: KAFKA_CLUSTERS_1_NAME
    meaning: Two clusters have the same name.
    fix: Give each KAFKA_CLUSTERS_ number its own name.
    source: kafbat/kafka-ui api/src/main/java/io/kafbat/ui/config/ClustersProperties.java @ab8c9ceb
  - match: 'OAuth2 authentication is enabled but no providers specified.'
    class: setting-missing
    object: AUTH_OAUTH2_CLIENT
    meaning: OAuth2 authentication has no provider configured.
    fix: 'Configure auth: oauth2: client:.'
    source: kafbat/kafka-ui api/src/main/java/io/kafbat/ui/config/auth/OAuthSecurityConfig.java @ab8c9ceb
  - match: 'Dynamic file path is a directory, but should be a file path'
    class: setting-invalid
    object: DYNAMIC_CONFIG_PATH
    meaning: A folder is mounted where the saved settings should be a file.
    fix: Mount a folder, and let DYNAMIC_CONFIG_PATH name a file in it.
    source: kafbat/kafka-ui api/src/main/java/io/kafbat/ui/util/DynamicConfigOperations.java @ab8c9ceb
  - match: 'Authentication is disabled. Access will be unrestricted.'
    role: noise
    meaning: A security notice; the service still runs.
  - match: 'Dynamic config file {} doesnt exist or is not readable'
    role: noise
    meaning: There are no saved settings yet.
