product: ghost
images: [ghost]
repository: https://github.com/TryGhost/Ghost
data:
  - {path: /var/lib/ghost/content, written: true}
rules:
  - role: ready
    match:
      - 'Your site is now available on'
      - 'Ghost booted in'
  - match: 'Ghost was able to start, but errored during boot with: {cause}'
    class: connection-refused
    object: database__connection__host
    meaning: Ghost does not reach its database, or the login is refused; the rest of the line says which.
    fix: Check database__connection__host, __user and __password, and let it wait for a healthy MySQL.
    source: seen in public reports
  - match: '(EADDRINUSE) Cannot start Ghost.'
    class: port-taken
    meaning: The port is in use, as with network_mode host.
    fix: Free it or change server__port.
    source: TryGhost/Ghost ghost/core/core/server/ghost-server.js @3e57e6fe10fe
  - match: 'Invalid database host.'
    class: name-not-resolved
    object: database__connection__host
    meaning: The host name of the database is not found.
    fix: Use the service name of MySQL in database__connection__host.
    source: TryGhost/knex-migrator lib/database.js @d73ee40
  - match: 'Migration lock was never released or currently a migration is running.'
    class: data-locked
    object: migrations_lock
    meaning: An earlier start was interrupted in the middle of a migration, or a second Ghost runs it now.
    fix: If no other Ghost runs, back up the database and check it for a half-done migration. Only if it is intact, set locked to 0 in the table migrations_lock.
    source: TryGhost/knex-migrator lib/locking.js @d73ee40
  - match: 'Database is in an error state.'
    class: database-not-prepared
    object: mysql
    meaning: The state of the database cannot be determined.
    fix: Look at the error after it; usually it is permissions or an incomplete schema.
    source: TryGhost/Ghost ghost/core/core/server/data/db/database-state-manager.js @2a54ea81b2a0
  - match: 'connect ECONNREFUSED {address}:3306'
    class: connection-refused
    object: database__connection__host
    meaning: MySQL does not listen there (yet).
    fix: Wait for MySQL with depends_on and a healthcheck; in production mode SQLite is not the default any more.
    source: libuv/libuv include/uv.h @6179e7af8
  - match: 'Database state requires initialisation.'
    role: noise
    meaning: Normal at the first start.
  - match: 'Database state requires migration.'
    role: noise
    meaning: Normal after an upgrade; do not stop the container meanwhile.
  - match: 'Ghost is shutting down'
    role: noise
    meaning: Logged when the service is stopped.
