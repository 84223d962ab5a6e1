title: 'A client and Redis disagree about the password'
explanation: >-
  The client sends no password or a wrong one, or it sends one although Redis has none. If Redis has
  named users (ACLs), the user name must match too.
class: wrong-credentials
applies-to: redis
evidence:
  - {finding: redis/auth-failed, decisive: true}
  - {finding: redis/auth-required, decisive: true}
  - {finding: redis/auth-not-configured, decisive: true}
  - {finding: compose/credentials-differ, counts: 2}
  - {finding: container/restart-loop, counts: 0}
requires:
  - redis/auth-failed
  - redis/auth-required
  - redis/auth-not-configured
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{redis.redis-cli} info errorstats'
  why: 'WRONGPASS counts logins with a wrong password, and NOAUTH counts requests without a password'
remedy:
  title: 'Use the same password in the client and Redis'
  steps:
    - do: 'Give the client the Redis password. In a URL, special characters must be percent-encoded'
      unless: [redis/auth-not-configured]
    - do: 'Redis has no password. Start it with --requirepass and the password that the client sends'
      when: [redis/auth-not-configured]
    - do: 'Recreate {client.service}'
      operation: recreate
      of: client
      otherwise:
        - do: 'Recreate the client'
source: 'see the sources of its signatures and checks'
