title: 'A process was killed because it did not stop'
explanation: >-
  The process did not exit on SIGTERM within stop_grace_period (10 seconds by default), so Docker
  sent SIGKILL. The exit status is 137, but memory is not the cause. As PID 1, a shell does not
  forward SIGTERM, and a program ignores it unless it has a handler.
class: setting-invalid
evidence:
  - {finding: container/stop-timeout, counts: 2, expected: true}
  - container/killed-137-not-oom
  - compose/stop-grace-short
  - compose/stop-signal-kill
requires:
  - container/stop-timeout
refuted-by:
  - finding: container/oom-killed
    because: 'the kernel killed it for lack of memory'
  - finding: redis/cannot-exit
    because: 'Redis got the signal, and kept running because it could not save its data'
over-when:
  - container/running
risk-when:
  - finding: compose/stop-signal-kill
    explanation: '{compose/stop-signal-kill} is stopped with SIGKILL (stop_signal), so it cannot shut down cleanly'
leads-to:
  - docker/dependency-down
  - weaviate/unclean-shutdown
confused-with:
  - cause: docker/oom-killed
    title: 'the memory limit'
    because: 'OOMKilled is false, and the events show SIGTERM followed by SIGKILL'
    when: [container/stop-timeout]
next-check:
  command: 'docker events --since 1h --until 0s --filter event=kill'
  why: 'look for signal 15, followed by signal 9'
remedy:
  title: 'Forward the signal to the program, and give it time to exit'
  steps:
    - do: 'Add an init process that forwards the signal, and allow one minute to stop'
      set: {init: 'true', stop_grace_period: 1m}
    - do: 'Recreate the container'
      operation: recreate
      check: "docker inspect --format '{{.HostConfig.Init}}' {container}"
      expect: 'true. At the next stop, the exit code is 0 or 143 instead of 137'
source: 'see the sources of its signatures and checks'
