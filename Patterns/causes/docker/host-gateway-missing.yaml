title: 'host.docker.internal does not resolve'
explanation: >-
  Docker Desktop defines this name automatically. Docker Engine on Linux defines it only if the
  service's extra_hosts maps it to host-gateway.
class: name-not-resolved
evidence:
  - {finding: container/peer-host-gateway, decisive: true}
  - compose/host-docker-internal
  - app/unresolved
requires:
  - container/peer-host-gateway
risk-when:
  - finding: compose/host-docker-internal
    explanation: >-
      {compose/host-docker-internal} uses host.docker.internal, which is not defined on Linux without extra_hosts
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - docker/service-name-wrong
explains: [a-stopped-service]
next-check:
  command: '{exec} getent hosts host.docker.internal'
  why: 'no output means that the name is not mapped'
remedy:
  title: 'Map the name to the host'
  steps:
    - do: 'Map host.docker.internal to the host'
      set: {extra_hosts.host.docker.internal: host-gateway}
    - do: 'Recreate the client'
      operation: recreate
      check: '{logs}'
      expect: 'it connects'
source: 'see the sources of its signatures and checks'
