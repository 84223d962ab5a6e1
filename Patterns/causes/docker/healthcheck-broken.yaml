title: 'The health check is broken, not the service'
explanation: >-
  The check runs a program that is not in the image, or uses the wrong port or path. Services that
  wait for service_healthy never start, although the service works.
prior: normal
class: setting-invalid
evidence:
  - finding: container/healthcheck-command-missing
    strength: sometimes
    decisive: true
  - finding: container/healthcheck-asks-other-port
    strength: sometimes
    decisive: true
  - finding: compose/healthcheck-command-missing
    strength: sometimes
    leak: specific
  - finding: compose/healthcheck-port-differs
    strength: sometimes
    leak: specific
  - finding: container/healthcheck-port-not-exposed
    strength: sometimes
    leak: specific
  - finding: container/healthcheck-http-error
    strength: sometimes
  - finding: container/healthcheck-refused
    strength: sometimes
  - finding: container/unhealthy
    strength: usually
    leak: uncommon
  - finding: container/start-dependency-unhealthy
    strength: sometimes
  - finding: container/running
    strength: usually
    leak: common
  - finding: check/healthcheck-port-closed
    strength: sometimes
    leak: specific
requires:
  - container/unhealthy
  - container/start-dependency-unhealthy
  - container/healthcheck-command-missing
refuted-by:
  - finding: container/oom-killed
    because: 'the service itself is killed again and again'
risk-when:
  - finding: compose/healthcheck-command-missing
    explanation: 'the health check calls a program that the image does not have'
  - finding: compose/healthcheck-port-differs
    explanation: 'the health check uses a port that the service does not listen on'
leads-to:
  - docker/dependency-down
explains:
  - container/start-dependency-unhealthy
  - container/unhealthy
  - container/not-running
  - container/healthcheck-refused
next-check:
  command: "docker inspect --format '{{json .State.Health.Log}}' {container}"
  why: 'shows the output of the last probes'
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
