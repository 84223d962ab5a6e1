product: zitadel
images: [ghcr.io/zitadel/zitadel, zitadel/zitadel]
rules:
  - match: 'masterkey must be 32 bytes, but is {length}'
    class: setting-invalid
    object: '--masterkey'
    meaning: 'The master key has {length} characters instead of 32.'
    fix: Give exactly 32 characters; for an existing database the key that it was made with.
    source: zitadel/zitadel cmd/key
  - match: 'Instance not found. Make sure you got the domain right.'
    class: refused-by-policy
    object: ZITADEL_EXTERNALDOMAIN
    meaning: It was asked under another name or port than the one that it was set up for.
    fix: Open it under ZITADEL_EXTERNALDOMAIN; after a change of that value run the command setup again.
    source: zitadel/zitadel-charts#544
  - match: 'Errors.Database.Connection.Failed Parent=({cause})'
    class: connection-refused
    object: ZITADEL_DATABASE_POSTGRES_HOST
    meaning: The database cannot be reached or refuses the login.
    fix: Check ZITADEL_DATABASE_POSTGRES_HOST and the two accounts, USER and ADMIN.
    source: zitadel/zitadel-charts#56
