title: 'No password is set for the new database'
explanation: >-
  The image does not create a database without POSTGRES_PASSWORD. Nothing is lost, because there is
  no data yet.
class: setting-missing
applies-to: postgres
evidence:
  - {finding: postgres/password-not-set, decisive: true, expected: true}
  - {finding: compose/database-password-unset, counts: 2}
  - container/variable-not-set
  - {finding: compose/variable-unset, counts: 0}
  - {finding: container/restart-loop, counts: 0}
requires:
  - postgres/password-not-set
risk-when:
  - finding: compose/database-password-unset
    explanation: '{compose/database-password-unset} has no database password, so it will not start on an empty volume'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: "docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' {postgres.container} | cut -d= -f1"
  why: 'this command lists the names of its environment variables'
remedy:
  title: 'Set POSTGRES_PASSWORD'
  steps:
    - do: 'Set POSTGRES_PASSWORD for {postgres.service}; keep the value in .env, and do not commit that file'
    - do: 'Recreate {postgres.service}'
      operation: recreate
      of: postgres
source: 'see the sources of its signatures and checks'
