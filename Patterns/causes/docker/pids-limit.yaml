title: "The container's process limit is reached"
explanation: >-
  Threads count as processes. When the limit is reached, no thread and no program can be
  started.
class: limit-reached
general: true
evidence:
  - {finding: java/no-thread, decisive: true}
  - {finding: python/no-thread, decisive: true}
  - {finding: go/no-thread, decisive: true}
  - {finding: shell/cannot-fork, decisive: true}
  - {finding: postgres/cannot-fork, decisive: true}
  - app/pids-limit
  - container/pids-limit
  - {finding: compose/pids-limit-low, counts: 2}
requires:
  - java/no-thread
  - python/no-thread
  - go/no-thread
  - shell/cannot-fork
  - postgres/cannot-fork
  - app/pids-limit
risk-when:
  - finding: compose/pids-limit-low
    explanation: >-
      {compose/pids-limit-low} may run only {compose/pids-limit-low:limit} processes and threads; raise pids_limit if
      it needs more
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/heap-exhausted
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
explains: [a-stopped-service]
next-check:
  command: "docker stats --no-stream --format '{{.Name}} {{.PIDs}}'"
  why: 'this command shows whether the number of PIDs is at the limit'
remedy:
  title: 'Raise the process limit, or start fewer threads'
  apply-fixes-of: [compose/pids-limit-low]
  steps:
    - do: 'Allow 4096 processes and threads'
      set: {'{pids-setting}': '4096'}
    - do: 'Recreate the container'
      operation: recreate
      check: "docker stats --no-stream --format '{{.Name}} {{.PIDs}}' {container}"
      expect: 'a number below the limit that does not grow without load'
source: 'see the sources of its signatures and checks'
