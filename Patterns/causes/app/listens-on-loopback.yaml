title: 'The server accepts only local connections'
explanation: >-
  Other containers and published ports connect to the container's network address. A server that
  serves only 127.0.0.1 refuses them.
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
    explanation: 'its published port is open on the loopback address only, so the host cannot reach it'
  - finding: compose/listens-on-loopback
    explanation: 'the service is configured to listen only on its loopback address'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - nginx/upstream-port-wrong
  - app/upstream-port-wrong
  - docker/start-order
explains: [a-stopped-service]
remedy:
  title: 'Listen on 0.0.0.0'
  steps:
    - do: 'Set the bind address of the service to 0.0.0.0 (HOST, --host, BIND, listen_addresses)'
    - do: 'Recreate {peer.service}'
      operation: recreate
      of: peer
      otherwise:
        - do: 'Recreate {service}'
          operation: recreate
source: 'see the sources of its signatures and checks'
