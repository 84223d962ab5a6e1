title: 'A service that others need is not running'
explanation: >-
  It was stopped or killed, or it exited for a reason that the evidence does not show. The errors of
  the other services follow from this.
prior: normal
class: connection-refused
evidence:
  - finding: container/peer-not-running
    strength: usually
    leak: uncommon
  - finding: container/stopped
    strength: sometimes
    leak: uncommon
  - finding: container/exited-zero
    strength: sometimes
    leak: uncommon
  - finding: container/killed-by-hand
    strength: sometimes
    leak: uncommon
  - finding: container/killed-137-not-oom
    strength: sometimes
  - finding: container/paused
    strength: sometimes
    leak: specific
    decisive: true
  - finding: container/not-running
    strength: sometimes
    leak: common
  - finding: container/created-not-started
    strength: sometimes
    leak: common
  - finding: app/refused
    strength: sometimes
    leak: common
  - finding: app/unresolved
    strength: sometimes
    leak: common
requires:
  - container/peer-not-running
  - container/paused
leads-to:
  - app/unhandled-error
  - docker/service-name-wrong
  - docker/start-order
explains: [a-stopped-service]
next-check:
  command: 'docker ps --all'
  why: 'shows which containers are stopped, and since when'
remedy:
  title: 'Start the service and check that it keeps running'
  steps:
    - do: 'Let {service} go on; it is paused'
      when: [container/paused]
      for-each: container/paused
      command: 'docker unpause {container}'
    - do: 'Start {peer.service}'
      when: [container/peer-not-running]
      command: '{peer.start}'
      otherwise:
        do: 'Start {service}'
        command: '{start}'
    - do: 'Check that it keeps running. If it exits, its last log lines show why'
      command: |-
        docker ps --all
        {peer.logs}
      otherwise:
        do: 'Check that it keeps running. If it exits, its last log lines show why'
        command: |-
          docker ps --all
          {logs}
source: 'see the sources of its signatures and checks'
