title: 'A process was killed at the memory limit'
explanation: >-
  The container needed more memory than its limit allows, so the kernel killed a process in it. A
  killed process cannot write a last line, so its log just stops. The limit counts heap, stacks,
  buffers and files in tmpfs mounts together.
class: out-of-memory
evidence:
  - {finding: container/oom-killed, decisive: true}
  - {finding: container/memory-limit-reached, decisive: true}
  - {finding: docker/kernel-oom, decisive: true}
  - {finding: container/memory-limit, counts: 0}
  - {finding: compose/heap-above-memory-limit, counts: 2}
  - {finding: compose/redis-limit-without-maxmemory, counts: 2}
  - compose/memory-limit-low
  - python/worker-killed
  - postgres/server-process-killed
requires:
  - container/oom-killed
  - container/memory-limit-reached
  - docker/kernel-oom
risk-when:
  - finding: container/memory-limit-once-reached
    explanation: >-
      A process of {container/memory-limit-once-reached} was killed at the memory limit at some time since the
      container started
  - finding: compose/heap-above-memory-limit
    explanation: >-
      The heap limit of {compose/heap-above-memory-limit} is higher than the container's memory limit; lower the first
      or raise the second
  - finding: compose/redis-limit-without-maxmemory
    explanation: >-
      {compose/redis-limit-without-maxmemory} has no maxmemory to keep Redis below the container's memory limit
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - weaviate/node-down
  - weaviate/unclean-shutdown
  - app/worker-timeout
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service, postgres/crash-recovery, postgres/server-process-killed, python/worker-killed]
confused-with:
  - cause: docker/stop-timeout
    title: 'a stop that took too long'
    because: 'Docker reports an out-of-memory kill; exit code 137 alone would not prove it'
    when: [container/oom-killed]
next-check:
  command: "docker inspect --format '{{.State.OOMKilled}} {{.HostConfig.Memory}}' {container}"
  why: 'OOMKilled true with a memory limit proves it'
remedy:
  title: 'Give the container more memory'
  apply-fixes-of: [compose/heap-above-memory-limit, compose/redis-limit-without-maxmemory, compose/memory-limit-low]
  steps:
    - do: 'Set the memory limit to {found.heap-room}, 1.5 times the program''s heap limit'
      when: [compose/heap-above-memory-limit]
      set: {'{memory-setting}': '{found.heap-room}'}
      otherwise: []
    - do: >-
        Double the memory limit to {memory-doubled}. This is an estimate, because the old limit hid
        how much the program needs
      unless: [compose/heap-above-memory-limit]
      set: {'{memory-setting}': '{memory-doubled}'}
      otherwise:
        - do: 'Give {service} a higher memory limit, or the host more memory'
    - do: 'Recreate {service}'
      operation: recreate
source: 'see the sources of its signatures and checks'
