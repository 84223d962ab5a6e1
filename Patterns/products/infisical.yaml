product: infisical
images: [infisical/infisical]
repository: https://github.com/Infisical/infisical
rules:
  - match: 'Server listening at http'
    role: ready
  - match: 'Either ENCRYPTION_KEY or ROOT_ENCRYPTION_KEY must be defined.'
    class: setting-missing
    object: ENCRYPTION_KEY
    meaning: The key for the secrets is missing.
    fix: 'Set ENCRYPTION_KEY to the result of `openssl rand -hex 16`, or to the old one if data already exists.'
    source: Infisical/infisical backend/src/lib/config/env.ts @001a2ef6
  - match: 'Either REDIS_URL or REDIS_SENTINEL_HOSTS must be defined.'
    class: setting-missing
    object: REDIS_URL
    meaning: Redis is not configured.
    fix: 'Set REDIS_URL=redis://redis:6379, with the service name of Redis.'
    source: Infisical/infisical backend/src/lib/config/env.ts @001a2ef6
  - match: 'Invalid environment variables. Check the error below'
    class: setting-invalid
    object: '.env'
    meaning: A variable is missing or wrong; the next lines name it under path.
    fix: Correct the variable that the log names.
    source: Infisical/infisical backend/src/lib/config/env.ts @001a2ef6
