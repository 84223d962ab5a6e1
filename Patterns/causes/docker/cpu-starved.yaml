title: 'The CPU limit is too low'
explanation: >-
  The container gets so little CPU time that requests, health checks or heartbeats time out. The
  program itself is fine.
class: limit-reached
evidence:
  - container/cpu-limit-low
  - compose/cpu-limit-low
  - container/healthcheck-timeout
  - python/worker-timeout
  - nginx/upstream-timeout
  - etcd/slow
  - app/slow-peer
  - weaviate/raft/heartbeat-failed
  - weaviate/gossip/suspect
  - weaviate/api/deadline
requires:
  - [container/cpu-limit-low, compose/cpu-limit-low]
  - [container/healthcheck-timeout, python/worker-timeout, nginx/upstream-timeout, etcd/slow, app/slow-peer, app/unreachable, weaviate/raft/heartbeat-failed, weaviate/gossip/suspect, weaviate/api/deadline, php/time-limit, haproxy/check-timeout, postgres/checkpoints-too-frequent]
risk-when:
  - finding: compose/cpu-limit-low
    explanation: 'The CPU limit of {compose/cpu-limit-low} is very low; raise it if the service is slow'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - app/worker-timeout
  - nginx/upstream-timeout
  - weaviate/node-down
  - weaviate/raft-expect-unmet
  - weaviate/raft-quorum-lost
  - weaviate/gossip-split
  - weaviate/replicas-diverged
explains: [a-stopped-service]
next-check:
  command: 'docker stats --no-stream {container}'
  why: 'this command shows whether CPU % is always at the limit'
remedy:
  title: 'Raise the CPU limit'
  apply-fixes-of: [compose/cpu-limit-low]
  steps:
    - do: 'Allow one full CPU'
      set: {'{cpu-setting}': '1.0'}
      otherwise:
        do: 'Allow one full CPU'
        command: 'docker update --cpus 1 {container}'
    - do: 'Recreate the container'
      operation: recreate
      check: 'docker stats --no-stream {container}'
      expect: 'CPU % below its limit'
source: 'see the sources of its signatures and checks'
