product: strapi
images: [node, strapi/strapi]
repository: https://github.com/strapi/strapi
rules:
  - match: 'Strapi started successfully'
    role: ready
  - match: 'App keys are required. Please set app.keys in config/server.js'
    class: setting-missing
    object: APP_KEYS
    meaning: The session keys are not set.
    fix: Set APP_KEYS to two or more comma-separated strings.
    source: strapi/strapi packages/core/core/src/middlewares/session.ts @2e081d225b9c
  - match: 'Missing jwtSecret. Please, set configuration variable "jwtSecret" for the users-permissions plugin in config/plugins.js'
    class: setting-missing
    object: JWT_SECRET
    meaning: The JWT secret for users is missing.
    fix: Set JWT_SECRET.
    source: strapi/strapi packages/plugins/users-permissions/server (bootstrap)
  - match: 'Missing admin.auth.secret configuration. The SessionManager requires a JWT secret'
    class: setting-missing
    object: ADMIN_JWT_SECRET
    meaning: The secret of the admin panel is missing.
    fix: Set ADMIN_JWT_SECRET.
    source: strapi/strapi packages/core/admin
  - match: 'connect ECONNREFUSED {address}:{port}'
    class: connection-refused
    object: DATABASE_HOST
    meaning: The database does not answer.
    fix: Use the database's service name, and wait until the database is ready.
    source: libuv/libuv include/uv.h @6179e7af8
    examples:
      match:
        - |
          strapi-1  | Error: connect ECONNREFUSED 172.18.0.2:5432
          strapi-1 exited with code 1
  - match: 'Missing apiToken.salt'
    class: setting-missing
    object: API_TOKEN_SALT
    meaning: The salt is missing.
    fix: Set API_TOKEN_SALT.
    source: seen in public reports
