product: linkwarden
images: [ghcr.io/linkwarden/linkwarden]
repository: https://github.com/linkwarden/linkwarden
data:
  - {path: /data/data}
rules:
  - match: 'P1000: Authentication failed against database server'
    class: wrong-credentials
    object: DATABASE_URL
    meaning: PostgreSQL refuses the password, often because of special characters in it.
    fix: Use only letters and digits in POSTGRES_PASSWORD; a database that exists keeps its old password until ALTER USER changes it.
    source: linkwarden/linkwarden#883
  - match: 'P1013: The provided database string is invalid. {cause}'
    class: setting-invalid
    object: DATABASE_URL
    meaning: 'The address of the database cannot be parsed, usually because the password holds characters such as # or /.'
    fix: Percent-encode them or choose a password of letters and digits.
    source: linkwarden/linkwarden#519
  - match: '[next-auth][error][NO_SECRET]'
    class: setting-missing
    object: NEXTAUTH_SECRET
    meaning: The authentication secret is missing.
    fix: Set NEXTAUTH_SECRET in .env to a long random string.
    source: nextauthjs/next-auth packages/next-auth/src/core/lib/assert.ts
  - match: '[next-auth][error][CLIENT_FETCH_ERROR]'
    class: setting-invalid
    object: NEXTAUTH_URL
    meaning: The application cannot reach its own authentication URL.
    fix: Set NEXTAUTH_URL to an address that also works inside the container; that of Linkwarden ends with /api/v1/auth.
    source: seen in public reports
  - match: 'Error indexing links: {cause}'
    class: connection-refused
    object: MEILI_HOST
    meaning: The search server does not answer.
    fix: Start meilisearch on the same network, with the same MEILI_MASTER_KEY.
    source: linkwarden/linkwarden apps/worker/workers/linkIndexing.ts @7550ebb8
