title: 'RabbitMQ waits for its tables'
severity: neutral
match:
  - 'Waiting for Mnesia tables for {ms:int} ms'
proves-not: 'That it is stuck: every start logs this once.'
source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
examples:
  match:
    - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Waiting for Mnesia tables for 30000 ms, 9 retries left'
  no-match:
    - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'
