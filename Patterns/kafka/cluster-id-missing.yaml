title: 'Kafka has no cluster id'
severity: error
match:
  - 'CLUSTER_ID is required'
  - 'environment variable "CLUSTER_ID" is not set'
  - 'No `meta.properties` found in'
also: [java/uncaught]
source: 'apache/kafka core and clients'
examples:
  match:
    - 'CLUSTER_ID is required.'
    - '===> environment variable "CLUSTER_ID" is not set'
    - 'Exception in thread "main" java.lang.RuntimeException: No `meta.properties` found in /var/lib/kafka/data (have you run `kafka-storage.sh` to format the directory?)'
  no-match:
    - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'
