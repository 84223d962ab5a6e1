title: 'The requested database does not exist'
explanation:
  - when: [compose/database-set-after-first-start]
    text: >-
      {compose/database-set-after-first-start:setting} changed after the first start, or someone
      dropped the database. The image creates {compose/database-set-after-first-start:database} only
      with an empty data directory.
  - unless: [compose/database-set-after-first-start]
    text: >-
      PostgreSQL is running and accepts the login, but has no database with that name. POSTGRES_DB
      creates a database only when the data directory is first created.
class: database-not-prepared
applies-to: postgres
evidence:
  - {finding: postgres/database-missing, decisive: true, expected: true}
  - postgres/database-asked-in-vain
  - {finding: compose/database-name-differs, counts: 2}
  - {finding: container/restart-loop, counts: 0}
requires:
  - postgres/database-missing
  - postgres/database-asked-in-vain
risk-when:
  - finding: compose/database-name-differs
    explanation: '{compose/database-name-differs} uses a different database name than PostgreSQL creates'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{postgres.admin-sql} -l'
  why: 'this command lists the databases'
remedy:
  title: 'Correct the database name, or create the database'
  danger:
    - when: [compose/database-set-after-first-start]
      text: >-
        Your data is in the database with the old name, and a new database is empty. To keep using
        the data, revert to the old name. Do not delete the volume to apply the new one.
    - unless: [compose/database-set-after-first-start]
      text: >-
        If POSTGRES_DB was changed after the first start, your data is in the database with the old
        name, and a new database is empty. Do not delete the volume to apply POSTGRES_DB.
  steps:
    - do: 'Create {found.database}, which the client asks for'
      command: '{postgres.admin-sql} -c ''create database "{found.database}"'''
      otherwise:
        - do: 'Create the database that the client asks for, or correct its name'
    - do: 'Restart {client.service}'
      operation: restart
      of: client
      otherwise:
        - do: 'Restart the client'
source: 'see the sources of its signatures and checks'
