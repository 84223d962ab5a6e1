title: 'RabbitMQ nodes have different Erlang cookies'
explanation: >-
  The cookie is a shared secret, and all nodes of a cluster must have the same one. Otherwise they
  reject each other, and each node runs alone.
class: wrong-credentials
applies-to: rabbitmq
evidence:
  - {finding: rabbitmq/cookie-mismatch, decisive: true, expected: true}
  - {finding: compose/rabbitmq-cookie-differs, counts: 2}
  - {finding: rabbitmq/cluster-join-failed, counts: 0}
  - rabbitmq/cluster-gave-up
requires:
  - rabbitmq/cookie-mismatch
risk-when:
  - finding: compose/rabbitmq-cookie-differs
    explanation: >-
      {compose/rabbitmq-cookie-differs} and {compose/rabbitmq-cookie-differs:peer} have different Erlang cookies, so
      they cannot form a cluster
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service, rabbitmq/cluster-join-failed, rabbitmq/cluster-gave-up, rabbitmq/tables-waiting]
next-check:
  command: '{rabbitmq.exec} sha256sum /var/lib/rabbitmq/.erlang.cookie'
  why: 'the checksum must be the same on every node'
remedy:
  title: 'Give all nodes the same cookie'
  danger: >-
    Do not delete the volume to change the cookie; it holds the queues.
  apply-fixes-of: [compose/rabbitmq-cookie-differs]
  steps:
    - do: 'Give all nodes the same cookie: the same RABBITMQ_ERLANG_COOKIE, and the same content in /var/lib/rabbitmq/.erlang.cookie (mode 400, owner rabbitmq)'
    - do: 'Recreate the nodes'
      operation: force-recreate
      for-each: rabbitmq
      check: '{exec} rabbitmqctl cluster_status'
      expect: 'all nodes are listed under Running Nodes'
source: 'see the sources of its signatures and checks'
