title: 'Client and PostgreSQL disagree on TLS'
explanation: >-
  Either the client requires TLS (sslmode=require or stronger) and PostgreSQL does not offer it, or
  PostgreSQL requires TLS and the client does not use it.
class: tls
applies-to: postgres
evidence:
  - {finding: postgres/tls-not-offered, decisive: true}
  - {finding: postgres/tls-demanded, decisive: true}
  - {finding: compose/tls-mode-differs, counts: 2}
  - postgres/hba-rejected
requires:
  - postgres/tls-not-offered
  - postgres/tls-demanded
refuted-by:
  - finding: postgres/hba-rejected-with-tls
    because: 'pg_hba.conf refuses the client with TLS too'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.sql} -c "show ssl"'
  why: 'this command shows whether PostgreSQL has TLS on'
remedy:
  title: 'Use matching TLS settings on both sides'
  steps:
    - do: >-
        Give PostgreSQL a certificate, and start it with ssl=on. On a private network, decide whether to set
        sslmode=disable in the client instead: that sends queries and data unencrypted
      when: [postgres/tls-not-offered]
    - do: >-
        Set sslmode=require in the client. If PostgreSQL has no TLS or still refuses it, add a line for this client to
        pg_hba.conf with the method scram-sha-256, above any line that rejects it
      unless: [postgres/tls-not-offered]
    - do: 'Recreate {client.service}'
      operation: recreate
      of: client
      otherwise:
        - do: 'Recreate the client'
source: 'see the sources of its signatures and checks'
