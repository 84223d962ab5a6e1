product: infisical
images: [infisical/infisical]
ready:
  - 'Server listening at http'
refuses:
  - says: 'Either ENCRYPTION_KEY or ROOT_ENCRYPTION_KEY must be defined.'
    class: setting-missing
    object: ENCRYPTION_KEY
    means: The key for the secrets is missing.
    fix: 'Set ENCRYPTION_KEY to the result of `openssl rand -hex 16`, or to the old one where there are data.'
    source: Infisical/infisical backend/src/lib/config/env.ts @001a2ef6
  - says: 'Either REDIS_URL or REDIS_SENTINEL_HOSTS must be defined.'
    class: setting-missing
    object: REDIS_URL
    means: Redis is not configured.
    fix: 'Set REDIS_URL=redis://redis:6379, with the service name of Redis.'
    source: Infisical/infisical backend/src/lib/config/env.ts @001a2ef6
  - says: 'Invalid environment variables. Check the error below'
    class: setting-invalid
    object: '.env'
    means: A variable is missing or wrong; the next lines name it under path.
    fix: Correct the variable that stands there.
    source: Infisical/infisical backend/src/lib/config/env.ts @001a2ef6
