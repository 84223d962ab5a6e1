product: prisma
title: Prisma
images: [node]
rules:
  - match: 'All migrations have been successfully applied.'
    role: ready
  - match: "P1001: Can't reach database server at {host}:{port}"
    class: connection-refused
    object: '{host}:{port}'
    meaning: Nothing listens there, usually because the database is still starting or the host is localhost.
    fix: Use the service name in DATABASE_URL and wait for the database with a healthcheck.
    source: prisma/prisma packages/client-engine-runtime/src/user-facing-error.ts @7.9.1
  - match: 'Authentication failed against the database server, the provided database credentials for `{user}` are not valid'
    class: wrong-credentials
    object: '{user}'
    meaning: The login is refused.
    fix: Use the database container's user and password in DATABASE_URL; percent-encode special characters.
    source: prisma/prisma packages/client-engine-runtime/src/user-facing-error.ts @7.9.1
    examples:
      match:
        - |
          prisma-1  | Authentication failed against the database server, the provided database credentials for `app` are not valid
          prisma-1 exited with code 1
  - match: 'Database `{name}` does not exist on the database server'
    class: database-not-prepared
    object: '{name}'
    meaning: The database was never created.
    fix: Create it, or correct the name in DATABASE_URL.
    source: prisma/prisma packages/client-engine-runtime/src/user-facing-error.ts @7.9.1
  - match: 'The table `{table}` does not exist in the current database.'
    class: database-not-prepared
    object: '{table}'
    meaning: The migrations were not run.
    fix: Back up the database, and run prisma migrate deploy before the application starts.
    source: prisma/prisma packages/client-engine-runtime/src/user-facing-error.ts @7.9.1
  - match: 'Cannot resolve environment variable: {name}.'
    class: setting-missing
    object: '{name}'
    meaning: The schema reads a variable that is not given.
    fix: 'Set {name} under environment: in the compose file.'
    source: prisma/prisma packages/config/src/env.ts @7.9.1
  - match: 'Prisma Client could not locate the Query Engine for runtime "{platform}".'
    class: wrong-platform
    any-program: true
    object: binaryTargets
    meaning: The client was generated on another system.
    fix: Run prisma generate in the image, or add the target to binaryTargets.
    source: prisma/prisma packages/client/src/runtime/core/engines/common/errors/engine-not-found/queryEngineCannotBeFound.ts @7.9.1
  - match: '@prisma/client did not initialize yet. Please run "prisma generate" and try to import it again.'
    class: module-missing
    object: prisma generate
    meaning: The client was not generated in the image.
    fix: Run prisma generate in the Dockerfile after npm ci.
    source: prisma/prisma packages/client/src/scripts/default-index.ts @7.9.1
  - match: 'Prisma failed to detect the libssl/openssl version to use'
    class: module-missing
    object: openssl
    meaning: OpenSSL is not in a slim image.
    fix: Install openssl in the Dockerfile.
    source: prisma/prisma packages/get-platform/src/getPlatform.ts @7.9.1
  - match: 'migrate found failed migrations in the target database'
    class: database-not-prepared
    object: _prisma_migrations
    meaning: An earlier migration stopped half-way, so no new one is applied.
    fix: Back up the database. Undo the steps that ran and use npx prisma migrate resolve --rolled-back NAME, or finish them by hand and use --applied NAME; both only record the state.
    source: seen in public reports
  - match: 'The database schema is not empty'
    class: data-version
    object: DATABASE_URL
    meaning: The database has tables that were not made by these migrations.
    fix: Check DATABASE_URL. If the tables already match the first migration, record it with npx prisma migrate resolve --applied NAME, which does not run it.
    source: seen in public reports
    examples:
      match:
        - |
          prisma-1  | The database schema is not empty
          prisma-1 exited with code 1
