title: 'The memory limit is used up'
explanation: >-
  {check/memory-used-up} uses {check/memory-used-up:used} of the {check/memory-used-up:limit} MiB that
  its limit allows. The kernel has not killed it, but leaves it no room for its program and files, so
  it waits for the disk and requests time out.
class: out-of-memory
evidence:
  - {finding: check/memory-used-up, decisive: true, expected: true}
requires: [check/memory-used-up]
risk-when:
  - finding: check/memory-nearly-full
    explanation: >-
      {check/memory-nearly-full} uses {check/memory-nearly-full:used} of the
      {check/memory-nearly-full:limit} MiB that its memory limit allows
refuted-by:
  - finding: container/oom-killed
    because: 'the kernel has killed the process at that limit'
  - finding: container/memory-limit-reached
    because: 'the kernel has killed a process at that limit'
leads-to:
  - docker/dependency-down
  - docker/network-slow
  - app/unhandled-error
  - app/worker-timeout
  - failure/peer-unreachable
  - weaviate/node-down
explains: [a-stopped-service, weaviate/api/client-timeout, weaviate/api/write-timeout, app/slow-peer, nginx/upstream-timeout]
next-check:
  command: 'docker stats --no-stream {container}'
  why: 'this command shows the memory usage and the limit'
remedy:
  title: 'Give the container more memory'
  steps:
    - do: >-
        Double the memory limit to {memory-doubled}. This is an estimate, because the old limit hid
        how much the program needs
      set: {'{memory-setting}': '{memory-doubled}'}
      otherwise:
        - do: 'Give {service} a higher memory limit'
    - do: 'Recreate {service}'
      operation: recreate
source: 'Linux Documentation/admin-guide/cgroup-v2.rst; https://github.com/weaviate/weaviate/issues/2172'
