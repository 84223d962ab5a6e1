title: "RabbitMQ's node name changes with the container"
explanation: >-
  Without hostname:, each new container gets a new node name (rabbit@HOSTNAME) and starts with an
  empty data folder. The old queues are still on the volume, in the folder of the old name.
class: setting-missing
applies-to: rabbitmq
evidence:
  - {finding: rabbitmq/node-name-container-id, counts: 0}
  - compose/rabbitmq-hostname-unset
  - {finding: rabbitmq/tables-timeout, counts: 2}
  - {finding: container/node-name-changed, counts: 2}
  - rabbitmq/queue-missing
requires:
  - [rabbitmq/tables-timeout, container/node-name-changed]
  - [rabbitmq/tables-timeout, rabbitmq/queue-missing]
risk-when:
  - finding: container/node-name-changed
    explanation: 'RabbitMQ''s earlier queues are still on the volume, but hidden until you set hostname: to its old host name'
  - finding: compose/rabbitmq-hostname-unset
    explanation: 'A recreated RabbitMQ starts with an empty data folder, unless you set hostname: to its current host name'
  - finding: rabbitmq/node-name-container-id
    explanation: 'A recreated RabbitMQ starts with an empty data folder, unless you set hostname: to its current host name'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{rabbitmq.exec} ls /var/lib/rabbitmq/mnesia'
  why: 'look for more than one rabbit@… folder'
remedy:
  title: 'Set a fixed host name'
  danger: >-
    Use the OLD host name, or the old queues stay invisible. Do not delete any folder on the volume.
  steps:
    - do: >-
        Set hostname: to the old host name. This command lists the data folders; the old name is the
        part after rabbit@ in the largest one
      command: '{rabbitmq.exec} sh -c ''du -s /var/lib/rabbitmq/mnesia/rabbit@*'''
    - do: 'Recreate {rabbitmq.service}'
      operation: recreate
      of: rabbitmq
      check: '{rabbitmq.exec} rabbitmqctl list_queues name messages'
      expect: 'the old queues'
source: 'see the sources of its signatures and checks'
