title: 'The server accepts only local connections'
explanation:
  - when: [redis/protected-mode]
    text: In protected mode, a Redis without a password accepts connections only from its own container.
  - unless: [redis/protected-mode]
    text: >-
      A program that listens on 127.0.0.1 (localhost) can be reached only from its own container.
      Connections from other containers and through published ports are refused.
class: listens-elsewhere
evidence:
  - {finding: container/published-port-on-loopback, decisive: true}
  - {finding: container/peer-listens-on-loopback, decisive: true}
  - container/peer-refuses
  - {finding: postgres/listening-loopback, counts: 2}
  - {finding: compose/listens-on-loopback, counts: 2}
  - {finding: redis/protected-mode, counts: 2}
  - {finding: nginx/upstream-refused, counts: 0}
  - {finding: app/refused, counts: 0}
  - {finding: check/loopback-only, counts: 2}
  - {finding: check/published-port-on-loopback, counts: 2}
requires:
  - [container/peer-listens-on-loopback, container/published-port-on-loopback, postgres/listening-loopback, compose/listens-on-loopback, redis/protected-mode]
  - [container/peer-listens-on-loopback, container/published-port-on-loopback, container/peer-refuses, redis/protected-mode, app/refused, nginx/upstream-refused]
risk-when:
  - finding: check/published-port-on-loopback
    explanation: >-
      {check/published-port-on-loopback} listens only on 127.0.0.1 inside the container, so the host cannot reach its
      published port
  - finding: compose/listens-on-loopback
    explanation: >-
      {compose/listens-on-loopback} is configured to listen only on 127.0.0.1, which other containers cannot reach
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - nginx/upstream-port-wrong
  - app/upstream-port-wrong
  - docker/start-order
explains: [a-stopped-service]
remedy:
  title: 'Accept connections from outside the container'
  steps:
    - do: 'Make the service listen on 0.0.0.0. The setting is usually called HOST, --host, BIND or listen_addresses'
      unless: [redis/protected-mode]
    - do: 'Give Redis a password with --requirepass, and set the same password in its clients'
      when: [redis/protected-mode]
    - do: 'Recreate Redis and its clients'
      when: [redis/protected-mode]
    - do: 'Recreate {peer.service}'
      unless: [redis/protected-mode]
      operation: recreate
      of: peer
      otherwise:
        - do: 'Recreate {service}'
          unless: [redis/protected-mode]
          operation: recreate
source: 'see the sources of its signatures and checks'
