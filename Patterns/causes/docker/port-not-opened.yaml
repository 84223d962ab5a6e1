title: 'The program has not opened its port'
explanation: >-
  It may hang in its start, or have another port in its code. The port that is open may be a
  private one, such as that of its metrics.
class: listens-elsewhere
evidence:
  - {finding: check/port-not-opened, decisive: true}
refuted-by:
  - finding: container/health-starting
    because: 'the service is still starting'
remedy:
  title: 'Find out why the program does not open its port'
  steps:
    - do: 'Find out what {service} waits for after its last log line, or make it listen on {found.port}'
source: 'the listening sockets of the container'
