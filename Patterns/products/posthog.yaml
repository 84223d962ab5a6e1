product: posthog
images: [posthog/posthog]
ready:
  - 'Listening at: http'
refuses:
  - says: 'You are using the default SECRET_KEY in a production environment!'
    class: setting-missing
    object: SECRET_KEY
    means: No own secret is set, and the server stops.
    fix: Set SECRET_KEY to a long random text (the hobby installer calls it POSTHOG_SECRET).
    source: PostHog/posthog posthog/settings/access.py @021d4371a18d
  - says: 'Default SECRET_KEY in production. Stopping Django server…'
    class: setting-missing
    object: SECRET_KEY
    means: SECRET_KEY still has its default value.
    fix: 'Set SECRET_KEY to a random text: `openssl rand -hex 28`'
    source: PostHog/posthog posthog/settings/access.py @021d4371a18d
  - says: 'Migrations are not up to date. If this continues migrations have failed'
    class: database-not-prepared
    object: migrate
    means: The web service waits for its migrations.
    fix: Read the log of the service that runs them.
    source: seen in public reports
harmless:
  - says: 'You indicated your instance is behind a proxy (IS_BEHIND_PROXY env var),'
    why: Set TRUSTED_PROXIES to get true addresses.
