title: 'The program ran out of memory'
explanation:
  - when: [node/heap-exhausted, java/heap-exhausted, php/memory-limit, dotnet/out-of-memory, elasticsearch/circuit-breaker]
    text: >-
      The program reached the limit of its runtime (-Xmx, --max-old-space-size, memory_limit), not
      that of the container. The kernel did not kill the process.
  - when: [go/out-of-memory, python/memory-error, java/host-memory]
    text: >-
      The system refused it more memory; the program reached no limit of its own. Either the
      container or the user has a memory limit, or the host is out of memory.
class: out-of-memory
general: true
evidence:
  - {finding: node/heap-exhausted, decisive: true}
  - {finding: java/heap-exhausted, decisive: true}
  - {finding: php/memory-limit, decisive: true}
  - {finding: dotnet/out-of-memory, counts: 2}
  - {finding: go/out-of-memory, counts: 2}
  - {finding: python/memory-error, counts: 2}
  - {finding: java/host-memory, counts: 2}
  - {finding: compose/heap-small, counts: 2}
  - container/exit-134
  - container/exit-139
  - elasticsearch/circuit-breaker
requires:
  - node/heap-exhausted
  - java/heap-exhausted
  - php/memory-limit
  - dotnet/out-of-memory
  - go/out-of-memory
  - python/memory-error
  - java/host-memory
  - elasticsearch/circuit-breaker
refuted-by:
  - finding: container/oom-killed
    because: "the kernel killed it at the container's memory limit"
risk-when:
  - finding: compose/heap-small
    explanation: 'The heap limit of {compose/heap-small} is low; raise it if the program runs out of memory'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
confused-with:
  - cause: docker/oom-killed
    title: 'the memory limit of the container'
    because: 'OOMKilled is false and the runtime itself says that its heap is full'
    when: [node/heap-exhausted, java/heap-exhausted]
next-check:
  command: "docker inspect --format '{{.State.OOMKilled}} {{.State.ExitCode}}' {container}"
  why: 'expect false, and the exit code of an abort (134, 139) or of the runtime'
remedy:
  title: 'Allow a larger heap, or process less data at once'
  apply-fixes-of: [compose/heap-small]
  steps:
    - do: "Set Node's heap limit to {heap} MiB, three quarters of the container's memory"
      when: [node/heap-exhausted]
      set: {environment.NODE_OPTIONS: '--max-old-space-size={heap}'}
      otherwise:
        do: "Set Node's heap limit to 2 GiB"
        set: {environment.NODE_OPTIONS: '--max-old-space-size=2048'}
    - do: "Set Java's heap limit to three quarters of the container's memory"
      when: [java/heap-exhausted]
      set: {environment.JAVA_TOOL_OPTIONS: '-XX:MaxRAMPercentage=75'}
    - do: 'Raise PHP''s memory_limit, for example to 512M, in an ini file that is mounted or copied into conf.d'
      when: [php/memory-limit]
    - do: >-
        Double the memory limit to {memory-doubled}. This is an estimate, because the old limit hid
        how much the program needs
      when: [go/out-of-memory, python/memory-error]
      set: {'{memory-setting}': '{memory-doubled}'}
      otherwise:
        do: 'Check whether the host has free memory'
        command: 'free -m'
    - do: 'Raise the program''s heap limit, and keep the container''s memory limit above it'
      unless: [node/heap-exhausted, java/heap-exhausted, php/memory-limit, go/out-of-memory, python/memory-error]
    - do: 'Recreate the container'
      operation: recreate
      check: '{logs}'
      expect: >-
        the error does not return under the same load. If the heap keeps growing, there is a leak,
        and more memory only delays the error
source: 'see the sources of its signatures and checks'
