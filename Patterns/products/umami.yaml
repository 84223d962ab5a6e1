product: umami
images: [ghcr.io/umami-software/umami, umamisoftware/umami]
repository: https://github.com/umami-software/umami
rules:
  - role: ready
    match:
      - 'started server on'
  - match: 'The following environment variables are not defined:'
    class: setting-missing
    object: DATABASE_URL
    meaning: A required variable is missing; the next lines name it.
    fix: Set DATABASE_URL.
    source: umami-software/umami scripts/check-env.js @c0ea3aefb
  - match: 'Unable to connect to the database: {cause}'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database does not answer or refuses the login.
    fix: Use the service name as host, and wait for the database with a healthcheck.
    source: umami-software/umami scripts/check-db.js @c0ea3aefb
  - match: 'Database version is not compatible. Please upgrade to {version} or greater.'
    class: data-version
    object: '{version}'
    meaning: The PostgreSQL server is too old.
    fix: Use a newer PostgreSQL; its data needs dump and restore between major versions.
    source: umami-software/umami scripts/check-db.js @c0ea3aefb; PostgreSQL manual, Upgrading a PostgreSQL Cluster
  - match: 'DATABASE_URL is not defined.'
    class: setting-missing
    object: DATABASE_URL
    meaning: The address of the database is missing.
    fix: Set DATABASE_URL under environment:.
    source: umami-software/umami scripts/check-db.js @c0ea3aefb
  - match: 'Skipping database check.'
    role: noise
    meaning: You set SKIP_DB_CHECK.
