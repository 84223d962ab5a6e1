title: 'The program crashes'
explanation: >-
  The process ends with an unhandled error or a fatal signal. logtriage knows no cause for this
  error, so read the error's own text first.
class: program-bug
general: true
last-resort: true
evidence:
  - {finding: container/crashes, expected: true}
  - container/exited-nonzero
  - container/restart-loop
  - python/traceback
  - node/uncaught
  - node/unhandled-rejection
  - java/uncaught
  - {finding: java/application-failed, counts: 0}
  - go/panic
  - dotnet/uncaught
  - container/exit-139
  - container/exit-134
  - shell/segmentation-fault
  - php/uncaught
  - ruby/uncaught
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
  why: 'this command shows the last log lines before the exit'
source: 'see the sources of its signatures and checks'
