title: 'A Kafka client cannot reach a broker'
severity: warning
match:
  - 'could not be established. {}roker may not be available'
  - 'could not be established. Node may not be available'
  - 'Couldn''t resolve server {unresolved:host}:{:port} from bootstrap.servers'
source: 'apache/kafka core and clients'
examples:
  match:
    - '[2026-01-05 10:00:00,000] WARN [Producer clientId=producer-1] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Broker may not be available. (org.apache.kafka.clients.NetworkClient)'
    - '[2026-01-05 10:00:00,000] WARN [AdminClient clientId=a] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Node may not be available.'
    - '[2026-01-05 10:00:00,000] WARN Couldn''t resolve server kafkaa:9092 from bootstrap.servers as DNS resolution failed for kafkaa (org.apache.kafka.clients.ClientUtils)'
  no-match:
    - '[2026-01-05 10:00:00,000] INFO Log directory /var/lib/kafka/data not found, creating it. (kafka.log.LogManager)'
