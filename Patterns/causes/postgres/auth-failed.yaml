title: "PostgreSQL rejected a client's password or role"
explanation:
  - when: [postgres/auth-failed, postgres/role-missing]
    text: >-
      The client's password or user name (its role) is missing, or differs from the one that the
      database has stored.
  - when: [postgres/hba-rejected]
    text: >-
      pg_hba.conf does not let this role connect to this database from the client's address.
  - text: >-
      The image sets up roles and access rules only when it creates the data directory.
class: wrong-credentials
applies-to: postgres
evidence:
  - {finding: postgres/auth-failed, decisive: true, expected: true}
  - {finding: postgres/role-missing, counts: 0}
  - postgres/hba-rejected
  - {finding: compose/credentials-differ, counts: 2}
  - {finding: container/restart-loop, counts: 0}
  - {finding: container/exited-nonzero, counts: 0}
requires:
  - postgres/auth-failed
  - postgres/role-missing
  - postgres/hba-rejected
refuted-by:
  - finding: postgres/tls-demanded
    because: 'PostgreSQL refuses the connection for lack of TLS, not for the password'
risk-when:
  - finding: compose/credentials-differ
    explanation: >-
      The user or password in the settings of {compose/credentials-differ} differs from the one in its server's
      settings
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.sql} -c "select rolname, rolcanlogin from pg_roles"'
  why: "this command shows whether the client's role exists"
remedy:
  title: 'Correct the database password of the client'
  danger: >-
    POSTGRES_PASSWORD is used only when the data directory is first created. Changing it later has
    no effect. Never delete the volume to apply it.
  steps:
    - do: >-
        If the client may connect, add a line for it to pg_hba.conf with the method scram-sha-256, above any line that
        rejects it, and reload PostgreSQL
      when: [postgres/hba-rejected]
    - do: 'Give the client the user and password that PostgreSQL has stored'
    - do: 'Recreate {client.service}'
      operation: recreate
      of: client
      otherwise:
        - do: 'Recreate the client'
source: 'see the sources of its signatures and checks'
