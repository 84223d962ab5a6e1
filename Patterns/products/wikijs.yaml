product: wikijs
images: [requarks/wiki, ghcr.io/requarks/wiki, linuxserver/wikijs]
ready:
  - 'HTTP Server: [ RUNNING ]'
  - 'Browse to http'
refuses:
  - says: 'Database Initialization Error: {cause}'
    class: connection-refused
    object: DB_HOST
    means: The database does not answer or refuses the login.
    fix: Check DB_HOST, DB_USER, DB_PASS and DB_NAME.
    source: requarks/wiki server/core/kernel.js @6f042e97
  - says: 'Database Connection Error: {cause}'
    class: connection-refused
    object: DB_HOST
    means: The database does not answer or refuses the login; it tries again.
    fix: Check DB_HOST, DB_USER, DB_PASS and DB_NAME.
    source: requarks/wiki server/core/db.js @6f042e97
