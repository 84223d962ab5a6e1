title: 'A client uses a queue or an exchange that RabbitMQ does not have'
severity: warning
match:
  - 'no queue ''{queue}'' in vhost ''{vhost}'''
  - 'no exchange ''{queue}'' in vhost ''{vhost}'''
source: 'rabbitmq/rabbitmq-server deps/rabbit_common/src/rabbit_misc.erl'
examples:
  match:
    - 'operation basic.consume caused a channel exception not_found: no queue ''jobs'' in vhost ''/'''
    - 'pika.exceptions.ChannelClosedByBroker: (404, "NOT_FOUND - no exchange ''events'' in vhost ''/''")'
  no-match:
    - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Making sure data directory for vhost ''/'' exists'
