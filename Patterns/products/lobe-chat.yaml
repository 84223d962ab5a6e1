product: lobe-chat
images: [lobehub/lobe-chat, lobehub/lobe-chat-database, lobehub/lobehub]
ready:
  - '✓ Ready in'
refuses:
  - says: 'Database migrate failed due to `pgvector` extension not found.'
    class: module-missing
    object: pgvector
    means: PostgreSQL has no pgvector.
    fix: Back up the database and use the image pgvector/pgvector of the same PostgreSQL version.
    source: lobehub/lobe-chat scripts/migrateServerDB/errorHint.js @003aebcf
  - says: 'DATABASE_URL is not set, please set it in your environment variables.'
    class: setting-missing
    object: DATABASE_URL
    means: The address of the database is missing.
    fix: 'Set DATABASE_URL=postgresql://USER:PASSWORD@SERVICE:5432/NAME.'
    source: lobehub/lobe-chat scripts/migrateServerDB/docker.cjs @1e1380e4
  - says: 'Database migrate failed. Please check your database is valid and DATABASE_URL is set correctly.'
    class: connection-refused
    object: DATABASE_URL
    means: The database cannot be used; the error follows.
    fix: Use the service name of PostgreSQL, wait for it with a health check, and percent-encode special characters of the password.
    source: lobehub/lobe-chat scripts/migrateServerDB/docker.cjs @1e1380e4
  - says: 'Database migrate failed due to not find the db instance.'
    class: setting-missing
    object: DATABASE_DRIVER
    means: The way to the database is not chosen.
    fix: Set DATABASE_DRIVER=node.
    source: lobehub/lobe-chat scripts/migrateServerDB/errorHint.js @003aebcf
  - says: 'DNS Error: Could not resolve {host}. Check DNS server'
    class: name-not-resolved
    object: '{host}'
    means: The host of the proxy is not known here.
    fix: Correct PROXY_URL or put both on one network.
    source: lobehub/lobe-chat scripts/serverLauncher/startServer.js @09bb3a54
  - says: 'TLS Check: Error for {host}. Details: {cause}'
    class: tls
    object: '{host}'
    means: The https address of the storage or of the login cannot be checked.
    fix: Mount the authority of its certificate at /etc/ssl/certs/ca-certificates.crt.
    source: lobehub/lobe-chat scripts/serverLauncher/startServer.js @09bb3a54
harmless:
  - says: 'TLS Check: No URL provided. Skipping TLS check.'
    why: There is no storage to check.
  - says: 'TLS Check: Non-HTTPS protocol'
    why: Plain http inside a stack is ordinary.
