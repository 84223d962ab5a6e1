product: mealie
images: [ghcr.io/mealie-recipes/mealie, hkotel/mealie]
repository: https://github.com/mealie-recipes/mealie
data:
  - {path: /app/data, note: PUID}
rules:
  - match: 'Database connection failed. Retrying in'
    class: connection-refused
    object: POSTGRES_SERVER
    meaning: Mealie waits for its database.
    fix: Check POSTGRES_SERVER, POSTGRES_USER and POSTGRES_PASSWORD.
    source: mealie-recipes/mealie mealie/db/init_db.py @b5643a93
