title: 'A service was contacted before it was ready'
explanation: >-
  Without a condition, depends_on waits until the container starts, not until the service is ready.
  A client that connects in between fails, and stays down unless it retries or is restarted.
class: not-ready-yet
evidence:
  - {finding: container/gave-up-before-peer, decisive: true}
  - {finding: container/gave-up-early, counts: 2}
  - container/peer-came-up
  - {finding: compose/depends-on-without-condition, counts: 0}
  - {finding: compose/no-restart-policy, counts: 0}
  - container/exited-nonzero
  - container/restarted-and-stays
  - shell/waited-in-vain
  - weaviate/raft/bootstrap-timeout
requires:
  - container/gave-up-before-peer
  - container/gave-up-early
  - container/peer-came-up
over-when:
  - container/peer-came-up
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: 'docker ps --all'
  why: 'this command shows whether the client has exited while its dependency is running'
remedy:
  title: 'Start the service, and restart it automatically when it fails'
  apply-fixes-of: [compose/depends-on-without-condition]
  steps:
    - do: 'Let Docker restart the service when it fails, so that it can retry the connection'
      set: {restart: on-failure}
      otherwise:
        do: 'Let Docker restart the service when it exits with an error'
        command: 'docker update --restart on-failure {container}'
    - do: 'Start it'
      operation: recreate
      check: "docker inspect --format '{{.State.Status}}' {container}"
      expect: 'running'
source: 'see the sources of its signatures and checks'
