title: 'A client connects to the wrong port'
explanation: >-
  The service is running, but it listens on a different port. Containers must connect to the
  container port, not to the published port.
class: connection-refused
evidence:
  - haproxy/check-refused
  - haproxy/no-server
  - container/peer-refuses
  - {finding: container/peer-listens-elsewhere, decisive: true}
  - {finding: container/peer-port-not-exposed, counts: 2}
  - {finding: compose/peer-port-differs, counts: 2}
  - app/refused
  - {finding: check/port-closed, counts: 2}
requires:
  - [container/peer-listens-elsewhere, compose/peer-port-differs, container/peer-port-not-exposed, haproxy/check-refused]
  - [app/refused, app/unreachable, haproxy/check-refused]
refuted-by:
  - finding: container/peer-was-starting
    because: 'the connections failed only while the service was starting'
  - finding: container/peer-not-running
    because: 'the service is not running'
  - finding: container/upstream-listens-elsewhere
    because: 'the proxy is the client'
  - finding: haproxy/server-up
    because: 'the health check has reached the server on that port'
  - finding: http/requests-refused
    because: 'the service receives the requests, and answers them with an error'
risk-when:
  - finding: compose/peer-port-differs
    explanation: 'A setting of {compose/peer-port-differs} has a port that the service does not listen on'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - docker/start-order
explains: [a-stopped-service]
remedy:
  title: 'Use the port that the service listens on'
  steps:
    - do: 'In the client''s settings, use the port that the other service listens on inside its container, not the published one'
    - do: 'Recreate {service}'
      operation: force-recreate
source: 'see the sources of its signatures and checks'
