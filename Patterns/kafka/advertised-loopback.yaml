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
