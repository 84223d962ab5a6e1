product: unleash
images: [unleashorg/unleash-server, unleashorg/unleash-enterprise, ghcr.io/unleash/unleash]
repository: https://github.com/Unleash/unleash
rules:
  - match: 'Unleash has started.'
    role: ready
  - match: 'Failed to migrate db {cause}'
    class: connection-refused
    object: DATABASE_HOST
    meaning: The database cannot be reached or refuses the login.
    fix: 'Set DATABASE_HOST to the name of the database service, and wait until it is healthy. If the error is about SSL, enable TLS on the database; Unleash expects it by default.'
    source: Unleash/unleash src/lib/server-impl.ts @ceeb5a9c
    examples:
      match:
        - |
          unleash-1  | ERROR Failed to migrate db Error: connect ECONNREFUSED 172.18.0.2:5432
          unleash-1 exited with code 1
  - class: setting-invalid
    match:
      - 'Admin token cannot be scoped to single project'
      - 'Admin token cannot be scoped to single environment'
    object: INIT_ADMIN_API_TOKENS
    meaning: The initial token has the wrong format.
    fix: 'Write it as *:*.long-random-text.'
    source: Unleash/unleash src/lib/types/models/api-token.ts @ceeb5a9c
  - match: 'Could not check newest version'
    role: noise
    meaning: It cannot reach the internet.
