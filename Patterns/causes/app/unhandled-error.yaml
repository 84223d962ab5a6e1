title: 'The program crashes'
explanation: >-
  The process ends with an unhandled error or a fatal signal. The evidence shows no cause outside
  the program.
prior: normal
class: program-bug
last-resort: true
evidence:
  - finding: container/crashes
    strength: always
    leak: uncommon
  - finding: container/exited-nonzero
    strength: sometimes
    leak: uncommon
  - finding: container/restart-loop
    strength: sometimes
    leak: uncommon
  - finding: python/traceback
    strength: sometimes
    leak: uncommon
  - finding: node/uncaught
    strength: sometimes
    leak: uncommon
  - finding: node/unhandled-rejection
    strength: sometimes
    leak: uncommon
  - finding: java/uncaught
    strength: sometimes
    leak: uncommon
  - finding: go/panic
    strength: sometimes
    leak: uncommon
  - finding: dotnet/uncaught
    strength: sometimes
    leak: uncommon
  - finding: container/exit-139
    strength: sometimes
  - finding: container/exit-134
    strength: sometimes
  - finding: shell/segmentation-fault
    strength: sometimes
  - finding: php/uncaught
    strength: sometimes
    leak: uncommon
  - finding: ruby/uncaught
    strength: sometimes
    leak: uncommon
requires:
  - [container/crashes]
  - [python/traceback, node/uncaught, node/unhandled-rejection, java/uncaught, go/panic, dotnet/uncaught, php/uncaught, ruby/uncaught, shell/segmentation-fault, container/exit-139, container/exit-134]
refuted-by:
  - finding: container/oom-killed
    because: 'the kernel killed it'
leads-to:
  - docker/dependency-down
explains: [a-stopped-service]
next-check:
  command: '{logs}'
  why: 'shows the last log lines before the exit'
source: 'see the sources of its signatures and checks'
