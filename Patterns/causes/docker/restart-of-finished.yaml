title: 'A finished job is restarted in a loop'
explanation: >-
  The command succeeds with exit status 0; nothing crashes. restart: always (or unless-stopped)
  starts it again each time, with growing delays.
class: start-command-broken
evidence:
  - {finding: container/restart-loop-exit-zero, decisive: true}
  - compose/restart-of-one-shot
requires:
  - container/restart-loop-exit-zero
risk-when:
  - finding: compose/restart-of-one-shot
    explanation: '{compose/restart-of-one-shot} runs a one-off command, which its restart policy repeats endlessly'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
confused-with:
  - cause: app/unhandled-error
    title: 'a crash'
    because: 'the exit code was always 0'
    when: [container/restart-loop-exit-zero]
next-check:
  command: "docker inspect --format '{{.State.ExitCode}} {{.RestartCount}}' {container}"
  why: 'expect exit code 0 and a growing restart count'
remedy:
  title: 'Restart it only when it fails'
  apply-fixes-of: [compose/restart-of-one-shot]
  steps:
    - do: 'Restart it only when it fails'
      set: {restart: on-failure}
      otherwise:
        do: 'Restart it only when it fails'
        command: 'docker update --restart on-failure {container}'
    - do: 'Recreate the container'
      operation: recreate
      check: "docker inspect --format '{{.State.Status}} {{.State.ExitCode}}' {container}"
      expect: 'exited 0. A service that should keep running must run its program in the foreground'
source: 'see the sources of its signatures and checks'
