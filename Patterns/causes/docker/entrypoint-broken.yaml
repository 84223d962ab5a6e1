title: 'The entrypoint cannot run'
explanation: >-
  The script is missing, is not executable, or has Windows line endings or no valid #! line. Windows
  line endings add a carriage return to the interpreter's name, so the kernel reports "no such file
  or directory" although the script exists.
prior: normal
class: start-command-broken
evidence:
  - finding: shell/entrypoint-missing
    strength: sometimes
    decisive: true
  - finding: shell/carriage-return
    strength: sometimes
    decisive: true
  - finding: shell/not-executable
    strength: sometimes
    decisive: true
  - finding: container/start-entrypoint-missing
    strength: sometimes
    decisive: true
  - finding: container/start-not-executable
    strength: sometimes
    decisive: true
  - finding: shell/exec-format
    strength: sometimes
    leak: specific
  - finding: compose/entrypoint-crlf
    strength: sometimes
    leak: specific
  - finding: container/exit-126
    strength: sometimes
  - finding: container/exit-127
    strength: sometimes
  - finding: container/restart-loop
    strength: sometimes
    leak: common
  - finding: check/entrypoint-missing
    strength: sometimes
    leak: specific
  - finding: check/entrypoint-not-executable
    strength: sometimes
    leak: specific
  - finding: check/entrypoint-crlf
    strength: sometimes
    leak: specific
requires:
  - check/entrypoint-crlf
  - check/entrypoint-not-executable
  - shell/entrypoint-missing
  - shell/carriage-return
  - shell/not-executable
  - container/start-entrypoint-missing
  - container/start-not-executable
  - shell/exec-format
  - compose/entrypoint-crlf
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{json .Config.Entrypoint}} {{json .Config.Cmd}}' {container}"
  why: 'shows the script that the container starts with'
remedy:
  title: 'Give the scripts Unix line endings and the executable bit'
  steps:
    - do: 'Give the start script Unix line endings and the executable bit, and check that its path is right'
    - do: 'Build and start {service}'
      operation: rebuild
source: 'see the sources of its signatures and checks'
