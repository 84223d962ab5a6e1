title: 'A client uses localhost, though its settings name another host'
explanation: >-
  None of the client's settings contains localhost. Either the service that it calls redirects it
  there, as a cluster member can, or the client ignores the setting with the host name.
class: connection-refused
evidence:
  - {finding: container/peer-not-as-set, decisive: true}
requires:
  - container/peer-not-as-set
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - docker/start-order
  - app/upstream-port-wrong
explains: [a-stopped-service]
remedy:
  title: 'Find out where localhost comes from'
  steps:
    - do: >-
        If {container/peer-not-as-set:service} is set up as a cluster or replica set, let it announce its service name.
        Otherwise the client may not read the setting that holds the address: look up its exact name in the client's documentation
source: 'see the sources of its signatures and checks'
