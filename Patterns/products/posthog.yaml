product: posthog
images: [posthog/posthog]
repository: https://github.com/PostHog/posthog
rules:
  - match: 'You are using the default SECRET_KEY in a production environment!'
    class: setting-missing
    object: SECRET_KEY
    meaning: No custom secret is set, and the server stops.
    fix: Set SECRET_KEY to a long random string (the hobby installer calls it POSTHOG_SECRET).
    source: PostHog/posthog posthog/settings/access.py @021d4371a18d
  - match: 'Default SECRET_KEY in production. Stopping Django server…'
    class: setting-missing
    object: SECRET_KEY
    meaning: SECRET_KEY still has its default value.
    fix: 'Set SECRET_KEY to a random string: `openssl rand -hex 28`'
    source: PostHog/posthog posthog/settings/access.py @021d4371a18d
  - match: 'Migrations are not up to date. If this continues migrations have failed'
    class: database-not-prepared
    object: migrate
    meaning: The web service waits for its migrations.
    fix: Read the log of the service that runs them.
    source: seen in public reports
  - match: 'You indicated your instance is behind a proxy (IS_BEHIND_PROXY env var),'
    role: noise
    meaning: Set TRUSTED_PROXIES to get the real client addresses.
