title: 'A client logs in to Redis with a wrong or missing password'
explanation: >-
  Redis answers WRONGPASS or NOAUTH: the password of the server or of its ACL user
  differs from the one in the client's settings.
prior: frequent
class: wrong-credentials
applies-to: redis
evidence:
  - finding: redis/auth-failed
    strength: sometimes
    decisive: true
  - finding: redis/auth-required
    strength: sometimes
    decisive: true
  - finding: redis/auth-not-configured
    strength: sometimes
    decisive: true
  - finding: compose/credentials-differ
    strength: sometimes
    leak: specific
  - finding: container/restart-loop
    strength: sometimes
    leak: common
requires:
  - redis/auth-failed
  - redis/auth-required
  - redis/auth-not-configured
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{redis.redis-cli} ping'
  why: 'PONG means that the server accepts the password it was started with'
remedy:
  title: 'Give the client the password of the server'
  apply-fixes-of: [compose/credentials-differ]
  steps:
    - do: 'Give {client.service} the password that {redis.service} was started with, in {compose-file}'
      command: |-
        word=$(docker inspect --format '{{range .Config.Cmd}}{{println .}}{{end}}' {redis.container} | grep -A 1 '^--requirepass$' | tail -1)
        {set-client-password}
      otherwise:
        - do: 'Compare the password of the server with the one of the client; special characters in an address must be percent-encoded'
          command: 'grep -n -i -E "requirepass|redis.*pass|redis://" {compose-file} '
        - do: 'Compare the password of the server with the one of the client'
          command: "docker inspect --format '{{json .Config.Cmd}} {{json .Config.Env}}' {container}"
    - do: 'Recreate the client'
      command: '{client.up}'
      check: '{client.logs}'
      expect: 'it connects'
      otherwise:
        do: 'Recreate the client'
        command: '{up-all}'
        check: '{redis.redis-cli} info clients'
        expect: 'connected_clients above 1'
source: 'see the sources of its signatures and checks'
