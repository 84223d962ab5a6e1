product: linkwarden
images: [ghcr.io/linkwarden/linkwarden]
ready:
  - '✓ Ready in'
refuses:
  - says: 'P1000: Authentication failed against database server'
    class: wrong-credentials
    object: DATABASE_URL
    means: PostgreSQL refuses the password, often because of special characters in it.
    fix: Use only letters and digits in POSTGRES_PASSWORD; a database that exists keeps its old password until ALTER USER changes it.
    source: linkwarden/linkwarden#883
  - says: 'P1013: The provided database string is invalid. {cause}'
    class: setting-invalid
    object: DATABASE_URL
    means: 'The address of the database cannot be parsed, mostly because the password holds characters such as # or /.'
    fix: Percent-encode them or choose a password of letters and digits.
    source: linkwarden/linkwarden#519
  - says: '[next-auth][error][NO_SECRET]'
    class: setting-missing
    object: NEXTAUTH_SECRET
    means: The secret for the logins is missing.
    fix: Set NEXTAUTH_SECRET in .env to a long random text.
    source: nextauthjs/next-auth packages/next-auth/src/core/lib/assert.ts
  - says: '[next-auth][error][CLIENT_FETCH_ERROR]'
    class: setting-invalid
    object: NEXTAUTH_URL
    means: The program cannot reach its own login address.
    fix: Set NEXTAUTH_URL to an address that also works inside the container; that of Linkwarden ends with /api/v1/auth.
    source: seen in public reports
  - says: 'Error indexing links: {cause}'
    class: connection-refused
    object: MEILI_HOST
    means: The search server does not answer.
    fix: Start meilisearch on the same network, with the same MEILI_MASTER_KEY.
    source: linkwarden/linkwarden apps/worker/workers/linkIndexing.ts @7550ebb8
data:
  - {path: /data/data}
