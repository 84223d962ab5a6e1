title: 'The server accepts only local connections'
explanation: >-
  Other containers and published ports connect to the container's network address. A server that
  serves only 127.0.0.1 refuses them.
prior: normal
class: listens-elsewhere
evidence:
  - finding: container/published-port-on-loopback
    strength: sometimes
    decisive: true
  - finding: container/peer-listens-on-loopback
    strength: usually
    decisive: true
  - finding: container/peer-refuses
    strength: sometimes
    leak: uncommon
  - finding: postgres/listening-loopback
    strength: sometimes
    leak: specific
  - finding: compose/listens-on-loopback
    strength: sometimes
    leak: specific
  - finding: redis/protected-mode
    strength: sometimes
    leak: specific
  - finding: nginx/upstream-refused
    strength: sometimes
    leak: common
  - finding: app/refused
    strength: sometimes
    leak: common
  - finding: check/loopback-only
    strength: sometimes
    leak: specific
  - finding: check/published-port-on-loopback
    strength: sometimes
    leak: specific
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
