title: 'A Redis replica cannot log in to its master'
explanation: >-
  The master requires a password, and the replica's password or user for it is missing or wrong.
  The replica serves old data or none.
class: wrong-credentials
applies-to: redis
evidence:
  - {finding: redis/replica-auth, decisive: true, expected: true}
  - compose/credentials-differ
requires:
  - redis/replica-auth
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - redis/auth-failed
explains: [a-stopped-service, redis/auth-failed, redis/auth-required]
next-check:
  command: '{redis.redis-cli} info replication'
  why: 'look for master_link_status:down'
remedy:
  title: 'Give the replica the password of its master'
  steps:
    - do: 'Add the master''s password to the replica''s command, with the option --masterauth'
    - do: 'Recreate the replica'
      operation: recreate
      check: '{redis.redis-cli} info replication'
      expect: 'master_link_status:up'
source: 'see the sources of its signatures and checks'
