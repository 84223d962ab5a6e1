title: 'MariaDB or MySQL denied a client access'
explanation:
  - when: [compose/database-set-after-first-start]
    text: >-
      {compose/database-set-after-first-start:setting} changed after the first start, or someone
      dropped the database. The image creates {compose/database-set-after-first-start:database} only
      with an empty data directory.
  - unless: [compose/database-set-after-first-start]
    text: >-
      No database account matches the client's user, password, host and authentication method, or
      the account may not use the database. MARIADB_PASSWORD and MYSQL_PASSWORD are used only when
      the data directory is first created.
class: wrong-credentials
general: true
applies-to: mariadb
evidence:
  - {finding: mariadb/auth-failed, decisive: true, expected: true}
  - {finding: mariadb/database-denied, decisive: true}
  - {finding: mariadb/host-not-allowed, counts: 2}
  - {finding: mysql/auth-plugin, counts: 2}
  - {finding: compose/credentials-differ, counts: 2}
  - {finding: container/restart-loop, counts: 0}
requires:
  - mariadb/auth-failed
  - mariadb/database-denied
  - mariadb/host-not-allowed
  - mysql/auth-plugin
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{mariadb.sql} -e "select user, host from mysql.user"'
  why: 'this command lists the users and the hosts that they may log in from'
remedy:
  title: 'Correct how the client logs in to the database'
  danger: >-
    The database reads MYSQL_USER and MYSQL_PASSWORD only at its first start. Do not delete its
    volume to apply new values: you would lose the data.
  steps:
    - do: >-
        Give the client the user and password that the database has stored. To use a new password,
        log in with the old one and run ALTER USER
      unless: [compose/database-set-after-first-start, mariadb/database-denied]
    - do: 'The password is right. Correct the name of the database, or grant the user access to it from the host in the error'
      when: [mariadb/database-denied]
      unless: [compose/database-set-after-first-start]
    - do: >-
        Revert to the old database name, in the database service and in its clients. Your data is in
        that database
      when: [compose/database-set-after-first-start]
      check: '{mariadb.sql} -e "show databases"'
      expect: the old name
    - do: 'Recreate {mariadb.service}; its volume is kept'
      when: [compose/database-set-after-first-start]
      operation: recreate
      of: mariadb
      otherwise: []
    - do: 'Recreate {client.service}'
      operation: recreate
      of: client
      otherwise:
        - do: 'Recreate the client'
source: 'see the sources of its signatures and checks'
