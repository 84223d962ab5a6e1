title: 'RabbitMQ failed while waiting for its tables'
severity: error
match:
  - 'Error while waiting for Mnesia tables'
source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
examples:
  match:
    - '2026-01-05 10:00:00.000000+00:00 [warning] <0.230.0> Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[rabbit@old]}'
  no-match:
    - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'
