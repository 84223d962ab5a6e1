title: 'Compose cuts a password at its $'
explanation:
  - text: >-
      In {compose/password-cut:setting} ({compose/password-cut:location}), Compose reads the $ as the
      start of a variable, which is not set, and drops that part.
  - when: [compose/stored-password-cut]
    text: 'So {compose/stored-password-cut} has stored a shorter password than its client sends.'
class: wrong-credentials
evidence:
  - {finding: compose/password-cut, counts: 2}
  - {finding: compose/stored-password-cut, counts: 0}
  - postgres/auth-failed
  - mariadb/auth-failed
  - failure/wrong-credentials
requires:
  - [compose/password-cut]
  - [postgres/auth-failed, mariadb/auth-failed, failure/wrong-credentials]
leads-to:
  - docker/dependency-down
  - app/unhandled-error
  - postgres/auth-failed
  - postgres/password-changed-after-init
  - mariadb/auth-failed
  - failure/wrong-credentials
explains: [a-stopped-service]
remedy:
  title: 'Write $$ for the $ in the password'
  danger:
    - when: [compose/stored-password-cut]
      text: >-
        The shortened password will stop working. Do not delete the volume to reset the password: it
        also contains your data.
  steps:
    - do: 'Write $$ for the $ in {compose/password-cut:setting}, and recreate {compose/password-cut}'
    - do: 'Set the stored password to the whole value'
      when: [compose/stored-password-cut]
      operation: run
      of: postgres
      with:
        - sh
        - -c
        - 'for i in $(seq 60); do pg_isready -q -U "${POSTGRES_USER:-postgres}" -d postgres && break; sleep 1; done; [ -n "$POSTGRES_PASSWORD" ] && printenv POSTGRES_PASSWORD POSTGRES_PASSWORD | psql -U "${POSTGRES_USER:-postgres}" -d postgres -c "\password"'
      why: 'The image uses the variable only when its data directory is empty.'
      otherwise:
        do: 'Log in to {compose/stored-password-cut} with the shortened password, and change it to the whole one'
source: 'the interpolation of the Compose specification, and a stack with such a password'
