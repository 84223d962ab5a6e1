product: mealie
images: [ghcr.io/mealie-recipes/mealie, hkotel/mealie]
ready:
  - 'Uvicorn running on http'
  - 'Application startup complete.'
refuses:
  - says: 'Database connection failed. Retrying in'
    class: connection-refused
    object: POSTGRES_SERVER
    means: Mealie waits for its database.
    fix: Check POSTGRES_SERVER, POSTGRES_USER and POSTGRES_PASSWORD.
    source: mealie-recipes/mealie mealie/db/init_db.py @b5643a93
data:
  - {path: /app/data, note: PUID}
