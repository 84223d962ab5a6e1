title: 'The health check is broken, not the service'
explanation: >-
  The check runs a program that is not in the image, or uses the wrong port or path. Services that
  wait for service_healthy never start, although the service works.
class: setting-invalid
evidence:
  - {finding: container/healthcheck-command-missing, decisive: true}
  - {finding: container/healthcheck-asks-other-port, decisive: true}
  - {finding: compose/healthcheck-command-missing, counts: 2}
  - {finding: compose/healthcheck-port-differs, counts: 2}
  - {finding: container/healthcheck-port-not-exposed, counts: 2}
  - container/healthcheck-http-error
  - container/healthcheck-refused
  - container/unhealthy
  - container/start-dependency-unhealthy
  - {finding: container/running, counts: 0}
  - {finding: check/healthcheck-port-closed, counts: 2}
requires:
  - container/unhealthy
  - container/start-dependency-unhealthy
  - container/healthcheck-command-missing
refuted-by:
  - finding: container/healthcheck-server-error
    because: 'the check reaches the service, which reports a failure itself'
  - finding: container/oom-killed
    because: 'the service itself is killed again and again'
  - finding: check/port-not-opened
    because: 'the health check uses the same port as the other settings'
risk-when:
  - finding: compose/healthcheck-command-missing
    explanation: >-
      The health check of {compose/healthcheck-command-missing} calls {compose/healthcheck-command-missing:program},
      which the image does not have
  - finding: compose/healthcheck-port-differs
    explanation: 'The health check of {compose/healthcheck-port-differs} uses a port that the service does not listen on'
leads-to:
  - docker/dependency-down
explains:
  - container/start-dependency-unhealthy
  - container/unhealthy
  - container/not-running
  - container/healthcheck-refused
next-check:
  command: "docker inspect --format '{{json .State.Health.Log}}' {container}"
  why: 'this command shows the output of the last health checks'
remedy:
  title: 'Correct the port, path or program of the health check'
  apply-fixes-of: [compose/healthcheck-command-missing, compose/healthcheck-port-differs]
  steps:
    - do: 'Correct the health check'
      set: {}
      otherwise:
        - do: 'In the health check of {service}, use a program that the image has, and the port and path that the service answers on'
    - do: 'Recreate {service}'
      operation: recreate
    - do: 'Start the services that waited for it'
      operation: start
      when: [container/created-not-started]
      for-each: container/created-not-started
source: 'see the sources of its signatures and checks'
