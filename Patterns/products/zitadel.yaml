product: zitadel
images: [ghcr.io/zitadel/zitadel, zitadel/zitadel]
repository: https://github.com/zitadel/zitadel
rules:
  - match: 'masterkey must be 32 bytes, but is {length}'
    class: setting-invalid
    object: '--masterkey'
    meaning: 'The master key has {length} characters instead of 32.'
    fix: Use a key of exactly 32 characters. For an existing database, use the key that it was created with.
    source: zitadel/zitadel cmd/key
    examples:
      match:
        - |
          zitadel-1  | masterkey must be 32 bytes, but is 16
          zitadel-1 exited with code 1
  - match: 'Instance not found. Make sure you got the domain right.'
    class: refused-by-policy
    object: ZITADEL_EXTERNALDOMAIN
    meaning: The request used a different hostname or port than the one ZITADEL was set up for.
    fix: Open ZITADEL at the domain in ZITADEL_EXTERNALDOMAIN. If you change that value, run the setup command again.
    source: zitadel/zitadel-charts#544
    examples:
      match:
        - |
          zitadel-1  | Instance not found. Make sure you got the domain right.
  - match: 'Errors.Database.Connection.Failed Parent=({cause})'
    class: connection-refused
    object: ZITADEL_DATABASE_POSTGRES_HOST
    meaning: The database cannot be reached or refuses the login.
    fix: Check ZITADEL_DATABASE_POSTGRES_HOST and the two accounts, USER and ADMIN.
    source: zitadel/zitadel-charts#56
