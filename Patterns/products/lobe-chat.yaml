product: lobe-chat
images: [lobehub/lobe-chat, lobehub/lobe-chat-database, lobehub/lobehub]
repository: https://github.com/lobehub/lobe-chat
rules:
  - match: 'Database migrate failed due to `pgvector` extension not found.'
    class: module-missing
    object: pgvector
    meaning: PostgreSQL has no pgvector.
    fix: Back up the database and use the image pgvector/pgvector of the same PostgreSQL version.
    source: lobehub/lobe-chat scripts/migrateServerDB/errorHint.js @003aebcf
  - match: 'DATABASE_URL is not set, please set it in your environment variables.'
    class: setting-missing
    object: DATABASE_URL
    meaning: The address of the database is missing.
    fix: 'Set DATABASE_URL=postgresql://USER:PASSWORD@SERVICE:5432/NAME.'
    source: lobehub/lobe-chat scripts/migrateServerDB/docker.cjs @1e1380e4
  - match: 'Database migrate failed. Please check your database is valid and DATABASE_URL is set correctly.'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database cannot be used; the error follows.
    fix: Use the service name of PostgreSQL, wait for it with a health check, and percent-encode special characters of the password.
    source: lobehub/lobe-chat scripts/migrateServerDB/docker.cjs @1e1380e4
  - match: 'Database migrate failed due to not find the db instance.'
    class: setting-missing
    object: DATABASE_DRIVER
    meaning: No database driver is set.
    fix: Set DATABASE_DRIVER=node.
    source: lobehub/lobe-chat scripts/migrateServerDB/errorHint.js @003aebcf
  - match: 'DNS Error: Could not resolve {host}. Check DNS server'
    class: name-not-resolved
    object: '{host}'
    meaning: The proxy's host name cannot be resolved.
    fix: Correct PROXY_URL or put both on one network.
    source: lobehub/lobe-chat scripts/serverLauncher/startServer.js @09bb3a54
  - match: 'TLS Check: Error for {host}. Details: {cause}'
    class: tls
    object: '{host}'
    meaning: The TLS check failed for the HTTPS URL of the storage or authentication service.
    fix: Mount its CA certificate as a separate file, and set NODE_EXTRA_CA_CERTS to that path.
    source: lobehub/lobe-chat scripts/serverLauncher/startServer.js @09bb3a54
    examples:
      match:
        - |
          lobe-chat-1  | TLS Check: Error for s3.example.com. Details: self-signed certificate
  - match: 'TLS Check: No URL provided. Skipping TLS check.'
    role: noise
    meaning: There is no storage to check.
  - match: 'TLS Check: Non-HTTPS protocol'
    role: noise
    meaning: Plain HTTP inside a stack is normal.
