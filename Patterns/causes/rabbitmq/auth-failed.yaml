title: "RabbitMQ rejected a client's login"
explanation: >-
  The user or password is wrong, or the user may not use the virtual host. The user guest may log in
  only from the container itself.
class: wrong-credentials
applies-to: rabbitmq
evidence:
  - {finding: rabbitmq/auth-failed, decisive: true, expected: true}
  - rabbitmq/vhost-refused
  - {finding: compose/credentials-differ, counts: 2}
  - {finding: compose/rabbitmq-guest-remote, counts: 2}
  - {finding: container/restart-loop, counts: 0}
requires:
  - rabbitmq/auth-failed
  - rabbitmq/vhost-refused
risk-when:
  - finding: compose/rabbitmq-guest-remote
    explanation: '{compose/rabbitmq-guest-remote} logs in as guest, which RabbitMQ allows only from its own container'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{rabbitmq.exec} rabbitmqctl list_users'
  why: 'this command lists the users'
remedy:
  title: 'Correct the RabbitMQ credentials of the client'
  danger: >-
    RABBITMQ_DEFAULT_USER is used only when the data folder is empty. Do not delete the volume to
    apply it.
  steps:
    - do: 'Give the client the user and password that RabbitMQ has stored'
    - do: 'Recreate {client.service}'
      operation: recreate
      of: client
      otherwise:
        - do: 'Recreate the client'
source: 'see the sources of its signatures and checks'
