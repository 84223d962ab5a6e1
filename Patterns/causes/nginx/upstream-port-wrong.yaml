title: 'nginx connects to the wrong upstream port'
explanation: >-
  The service behind nginx (the upstream) is running, but not on the port in proxy_pass or in the
  upstream block. Every connection is refused, and nginx returns 502.
class: connection-refused
applies-to: nginx
evidence:
  - {finding: nginx/upstream-refused, expected: true}
  - {finding: container/upstream-listens-elsewhere, decisive: true}
  - {finding: compose/peer-port-differs, counts: 2}
  - {finding: http/status-502, counts: 0}
  - {finding: check/upstream-port-closed, counts: 2}
requires:
  - nginx/upstream-refused
refuted-by:
  - finding: container/peer-was-starting
    because: 'the connections failed only while the service was starting'
  - finding: container/peer-not-running
    because: 'the upstream is not running'
  - finding: container/upstream-address-changed
    because: 'the address is no longer the upstream''s'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
remedy:
  title: 'Use the port that the upstream listens on'
  steps:
    - do: 'In the nginx configuration, change the port of {peer.service} to {found.listening}'
      otherwise:
        - do: 'In the nginx configuration, use the port that the upstream listens on inside its container'
    - do: 'Restart {nginx.service}'
      operation: restart
      of: nginx
source: 'see the sources of its signatures and checks'
