title: 'A client connects to localhost, not the server'
explanation: >-
  Inside a container, localhost is the container itself. To reach another service, use its service
  name.
class: connection-refused
evidence:
  - {finding: container/peer-is-self, decisive: true}
  - {finding: compose/localhost-peer, counts: 2}
  - {finding: app/refused, counts: 0}
requires:
  - [container/peer-is-self, compose/localhost-peer]
  - [container/peer-is-self, app/refused]
risk-when:
  - finding: compose/localhost-peer
    explanation: >-
      A setting of {compose/localhost-peer} uses localhost as the address of another service; use the name of that
      service
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - docker/start-order
  - app/upstream-port-wrong
explains: [a-stopped-service]
remedy:
  title: 'Use the service name instead of localhost'
  steps:
    - do: 'In the settings of {service}, replace localhost with the other service''s name and container port'
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
