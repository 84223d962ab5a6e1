product: litellm
images: [ghcr.io/berriai/litellm, ghcr.io/berriai/litellm-database, litellm/litellm]
ready:
  - 'Uvicorn running on http'
  - 'Application startup complete.'
refuses:
  - says: "P1001: Can't reach database server at"
    class: connection-refused
    object: DATABASE_URL
    means: The database does not answer.
    fix: Set DATABASE_URL=postgresql://USER:PASSWORD@db:5432/litellm with the name of the database service.
    source: prisma/prisma
harmless:
  - says: 'LiteLLM: Proxy initialized with Config'
    why: Ordinary at the start.
