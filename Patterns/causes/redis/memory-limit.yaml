title: 'Redis is at maxmemory and refuses writes'
explanation: >-
  Redis is not allowed to delete any key to make room, for example because maxmemory-policy is
  noeviction. Reads still work. The error appears only in the clients' logs, not in the Redis log.
class: out-of-memory
applies-to: redis
at-server: true
evidence:
  - {finding: redis/memory-limit, decisive: true, expected: true}
  - compose/redis-noeviction
requires:
  - redis/memory-limit
risk-when:
  - finding: compose/redis-noeviction
    explanation: >-
      {compose/redis-noeviction} will refuse writes when it reaches maxmemory, because it may not delete any key
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
confused-with:
  - cause: docker/oom-killed
    title: 'the memory limit of the container'
    because: 'the OOM in its error means the maxmemory setting of Redis; nothing was killed'
    when: [redis/memory-limit]
next-check:
  command: '{redis.redis-cli} info memory'
  why: 'compare used_memory with maxmemory, and check maxmemory_policy'
remedy:
  title: 'Give Redis more memory'
  danger: >-
    An eviction policy deletes keys. That is fine for a cache, but not for a queue or a database.
  steps:
    - do: "Check the memory usage, the number of keys that never expire, and the host's free memory"
      command: |-
        {redis.redis-cli} info memory
        {redis.redis-cli} info keyspace
        free -m
    - do: 'Double maxmemory. This lasts until Redis restarts'
      command: |-
        limit=$({redis.redis-cli} config get maxmemory | tail -1 | tr -d '\r')
        {redis.redis-cli} config set maxmemory "$((${limit:-0} * 2))"
      check: '{redis.redis-cli} config get maxmemory'
      expect: 'twice the old number; it must stay below the memory limit of the container'
    - do: >-
        To make the limit permanent, raise maxmemory in the command or in redis.conf. If Redis is only a cache, you can also set
        the policy allkeys-lru, which deletes old keys
      optional: true
source: 'see the sources of its signatures and checks'
