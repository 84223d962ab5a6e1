title: 'The health check is broken, but the service works'
explanation: >-
  The check runs a program that is not in the image, or uses the wrong port or path. The service
  works, but services that wait for service_healthy never start.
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
    - do: "Look at the health check's command and its output"
      command: "docker inspect --format '{{json .Config.Healthcheck.Test}} {{json .State.Health.Log}}' {container}"
    - do: 'Use the port that the service listens on'
      when: [container/healthcheck-asks-other-port, compose/healthcheck-port-differs]
      command: |-
        lines=$(awk -v service={service} '
          NF && $1 !~ /^#/ { match($0, /^ */); depth = RLENGTH
            if (!depth) top = $1; else if (top == "services:" && !level) level = depth
            if (depth <= level) mine = ($1 == service ":")
            if (depth <= check) check = 0
            if (mine && $1 == "healthcheck:") check = depth }
          check { if (!first) first = NR; last = NR }
          END { if (first) print first "," last }' {compose-file})
        if [ -z "$lines" ]; then echo 'nothing changed: correct the port where the health check is defined'; else
          sed -i.bak -E "$lines"'s/:{found.port}([^0-9]|$)/:{found.listening}\1/' {compose-file}; diff {compose-file}.bak {compose-file}
        fi
      otherwise:
        do: 'Use the port that the service listens on'
        command: '{listeners}'
    - do: 'Use a program that the image has'
      unless: [container/healthcheck-asks-other-port, compose/healthcheck-port-differs]
      set: {}
      otherwise:
        do: 'Check which of these programs the image has, and use one of them in test:'
        command: "{exec} sh -c 'command -v curl wget nc pg_isready redis-cli bash python3 node'"
    - do: 'Recreate the container'
      command: '{up}'
      check: "docker inspect --format '{{.State.Health.Status}}' {container}"
      expect: healthy
    - do: 'Start the services that waited for it'
      when: [container/created-not-started]
      for-each: container/created-not-started
      command: '{start}'
source: 'see the sources of its signatures and checks'
