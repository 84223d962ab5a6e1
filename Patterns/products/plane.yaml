product: plane
images: [makeplane/plane-backend, makeplane/plane-aio-community, artifacts.plane.so/makeplane]
repository: https://github.com/makeplane/plane
rules:
  - match: 'Database unavailable, waititng 1 second...'
    class: connection-refused
    object: DATABASE_URL
    meaning: PostgreSQL does not answer yet.
    fix: It tries again; if that persists, check POSTGRES_HOST and DATABASE_URL in plane.env.
    source: makeplane/plane apps/api/plane/db/management/commands/wait_for_db.py @4ca6d6c7
  - match: 'Waiting for database migrations to complete...'
    class: not-ready-yet
    object: migrator
    meaning: Plane is waiting for the migrator container to create the tables.
    fix: Look at the log of migrator; start it again if it ended with an error.
    source: makeplane/plane apps/api/plane/db/management/commands/wait_for_migrations.py @4ca6d6c7
  - match: "Access to the bucket '{name}' is forbidden."
    class: wrong-credentials
    object: '{name}'
    meaning: The storage refuses the key.
    fix: Give AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY the values of MinIO's root user.
    source: makeplane/plane apps/api/plane/db/management/commands/create_bucket.py @4ca6d6c7
  - match: 'Failed to check bucket: {cause}'
    class: connection-refused
    meaning: The storage does not answer.
    fix: Check the address of the storage in the settings and that its service runs.
    source: makeplane/plane apps/api/plane/db/management/commands/create_bucket.py @4ca6d6c7
  - match: 'configuration already exists'
    role: noise
    meaning: Normal at each later start.
  - match: 'Error checking for latest version'
    role: noise
    meaning: It cannot reach the internet; only the update hint needs it.
