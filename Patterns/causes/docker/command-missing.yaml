title: 'The command is not in the image'
explanation: >-
  The shell or Docker cannot find the program (exit status 127). It is not installed, not on the
  PATH, or misspelt.
class: start-command-broken
general: true
evidence:
  - {finding: container/start-command-missing, decisive: true}
  - {finding: container/exit-127, counts: 2}
  - shell/command-missing
  - {finding: container/restart-loop, counts: 0}
  - docker/runtime-error
requires:
  - container/start-command-missing
  - shell/command-missing
  - container/exit-127
refuted-by:
  - finding: shell/carriage-return
    because: 'the script has Windows line endings'
  - finding: shell/entrypoint-missing
    because: 'the entrypoint itself is missing'
  - finding: container/start-mount-not-directory
    because: 'the engine could not mount a file, and reports that with the same exit status'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{.Config.Entrypoint}} {{.Config.Cmd}}' {container}"
  why: 'this command shows the command that Docker runs'
remedy:
  title: 'Install the program in the image or correct the command'
  steps:
    - do: 'Install the program in the image, or give its full path in command:'
    - do: 'Build and start {service}'
      operation: rebuild
source: 'see the sources of its signatures and checks'
