title: 'A server advertises an unreachable address'
explanation: >-
  After the first connection, the server sends its clients to its advertised address, which they
  cannot reach. Usually that is localhost, an internal name or a wrong port.
class: listens-elsewhere
evidence:
  - {finding: kafka/advertised-loopback, decisive: true}
  - kafka/advertised-unreachable
  - {finding: kafka/advertised-meta-address, counts: 2}
  - {finding: compose/kafka-advertises-localhost, counts: 2}
requires:
  - kafka/advertised-loopback
  - kafka/advertised-meta-address
  - kafka/advertised-unreachable
risk-when:
  - finding: compose/kafka-advertises-localhost
    explanation: >-
      {compose/kafka-advertises-localhost} advertises localhost, so each client connects to its own container;
      advertise the service name instead
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/connects-to-localhost
  - app/localhost-not-as-set
explains: [a-stopped-service]
next-check:
  command: '{kafka.exec} printenv KAFKA_ADVERTISED_LISTENERS'
  why: 'this command shows the address that clients are sent to'
remedy:
  title: 'Advertise an address that the clients can reach'
  apply-fixes-of: [compose/kafka-advertises-localhost]
  steps:
    - do: 'In KAFKA_ADVERTISED_LISTENERS, replace localhost with the broker''s service name'
      why: >-
        Clients on the host must then resolve that name too. Add it to /etc/hosts, or keep a second
        listener for them.
    - do: 'Recreate {kafka.service}'
      operation: recreate
      of: kafka
source: 'see the sources of its signatures and checks'
