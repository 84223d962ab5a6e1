product: wikijs
images: [requarks/wiki, ghcr.io/requarks/wiki, linuxserver/wikijs]
repository: https://github.com/requarks/wiki
rules:
  - role: ready
    match:
      - 'HTTP Server: [ RUNNING ]'
      - 'Browse to http'
  - match: 'Database Initialization Error: {cause}'
    class: connection-refused
    object: DB_HOST
    meaning: The database does not answer or refuses the login.
    fix: Check DB_HOST, DB_USER, DB_PASS and DB_NAME.
    source: requarks/wiki server/core/kernel.js @6f042e97
  - match: 'Database Connection Error: {cause}'
    class: connection-refused
    object: DB_HOST
    meaning: The database does not respond or rejects the login; Wiki.js will retry.
    fix: Check DB_HOST, DB_USER, DB_PASS and DB_NAME.
    source: requarks/wiki server/core/db.js @6f042e97
