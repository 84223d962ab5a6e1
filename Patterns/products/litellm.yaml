product: litellm
images: [ghcr.io/berriai/litellm, ghcr.io/berriai/litellm-database, litellm/litellm]
repository: https://github.com/BerriAI/litellm
rules:
  - match: "P1001: Can't reach database server at"
    class: connection-refused
    object: DATABASE_URL
    meaning: The database does not answer.
    fix: Set DATABASE_URL=postgresql://USER:PASSWORD@db:5432/litellm with the name of the database service.
    source: prisma/prisma
  - match: No DB Connected
    class: setting-missing
    object: DATABASE_URL
    meaning: Keys, users and stored settings need a database, and the proxy was started without one.
    fix: Set DATABASE_URL to a PostgreSQL database.
    source: BerriAI/litellm litellm/proxy/auth/auth_checks.py
  - match: 'LiteLLM: Proxy initialized with Config'
    role: noise
    meaning: Normal at the start.
