title: 'A host name matches no service or host'
explanation: >-
  Containers on the same network reach each other by name, and no service, container or alias there
  has this one. It may be a typo, a container of another project, or the old name of a renamed service.
class: name-not-resolved
general: true
evidence:
  - {finding: container/peer-unknown-host, decisive: true}
  - {finding: compose/host-unknown, counts: 2}
  - {finding: app/unresolved, expected: true}
  - nginx/host-not-found
  - nginx/could-not-resolve
  - haproxy/unresolved
  - kafka/bootstrap-unresolved
  - container/peer-host-gateway
requires:
  - container/peer-unknown-host
  - app/unresolved
  - nginx/host-not-found
  - nginx/could-not-resolve
  - haproxy/unresolved
  - kafka/bootstrap-unresolved
  - container/peer-host-gateway
refuted-by:
  - finding: container/peer-not-running
    because: 'the name belongs to a service that is not running'
  - finding: container/peer-no-shared-network
    because: 'the service exists on another network'
  - finding: compose/networks-disjoint
    because: 'the service exists on another network'
risk-when:
  - finding: compose/host-unknown
    explanation: 'A setting of {compose/host-unknown} has a host name that is not a service of this stack'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: "docker ps --all --format '{{.Names}} {{.Status}}'"
  why: 'this command lists the existing containers'
remedy:
  title: 'Correct the host name'
  steps:
    - do: 'In the settings of {service}, replace the unknown host name with the name of a service or container'
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
