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
