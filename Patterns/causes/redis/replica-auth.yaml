title: 'A Redis replica cannot log in to its master'
explanation: >-
  The master requires a password, and the replica's password or user for it is missing or wrong.
  The replica serves old data or none.
prior: normal
class: wrong-credentials
applies-to: redis
evidence:
  - finding: redis/replica-auth
    strength: always
    decisive: true
  - finding: compose/credentials-differ
    strength: sometimes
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
    - do: "Enter the master's password at the prompt. The replica uses it immediately"
      command: "printf 'type it: '; read -r password && {redis.redis-cli} config set masterauth \"$password\""
      check: '{redis.redis-cli} info replication'
      expect: 'master_link_status:up'
    - do: "To make it permanent, add the password to the replica's command, with the option --masterauth"
      command: 'grep -n -i -E "masterauth|requirepass|replicaof|slaveof" {compose-file}'
      otherwise: []
source: 'see the sources of its signatures and checks'
