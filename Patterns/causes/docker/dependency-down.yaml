title: 'A required service is not running'
explanation: >-
  It was stopped, paused or killed, or it exited for a reason that the evidence does not show. The
  errors of the other services follow from this.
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
      operation: unpause
      when: [container/paused]
      for-each: container/paused
    - do: 'Start {peer.service}'
      operation: start
      of: peer
      when: [container/peer-not-running]
      otherwise:
        - do: 'Start {service}'
          operation: start
    - do: 'If it does not keep running, its last log lines show why'
      optional: true
source: 'see the sources of its signatures and checks'
