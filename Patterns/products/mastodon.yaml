product: mastodon
images: [ghcr.io/mastodon/mastodon, tootsuite/mastodon, ghcr.io/mastodon/mastodon-streaming]
repository: https://github.com/mastodon/mastodon
data:
  - {path: /mastodon/public/system, written: true}
rules:
  - match: '* Listening on http://0.0.0.0:3000'
    role: ready
  - match: 'Mastodon now requires that these variables are set:'
    class: setting-missing
    object: ACTIVE_RECORD_ENCRYPTION_PRIMARY_KEY
    meaning: The three encryption keys are missing.
    fix: 'Set the three variables that the line lists. An existing installation needs its old values: other keys cannot decrypt its data.'
    versions: ">=4.3"
    source: mastodon/mastodon config/initializers/active_record_encryption.rb @0a1fa5bb44ff
  - match: 'Migrations are pending. To resolve this issue, run:'
    class: database-not-prepared
    object: db:migrate
    meaning: The schema does not match the new version.
    fix: Back up the database, and run bundle exec rails db:migrate in the web container once.
    source: rails/rails activerecord/lib/active_record/migration.rb @2a2db1e8d6d
  - match: 'Database not found: {name}.'
    class: database-not-prepared
    object: '{name}'
    meaning: The database was never created.
    fix: Check DB_NAME and the volume of the database. Run rails db:setup for a new installation only.
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
  - match: 'There is an issue connecting with your hostname: {host}.'
    class: connection-refused
    object: DB_HOST
    meaning: PostgreSQL is not found or does not answer.
    fix: Set DB_HOST to the service name.
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
  - match: "Missing `secret_key_base` for '{environment}' environment, set this string with `bin/rails credentials:edit`"
    class: setting-missing
    object: SECRET_KEY_BASE
    meaning: The secret key is missing.
    fix: Set SECRET_KEY_BASE.
    source: rails/rails railties/lib/rails/application/configuration.rb @2a2db1e8d6d
  - match: 'Blocked hosts: {host}'
    class: refused-by-policy
    object: LOCAL_DOMAIN
    meaning: The request's host name does not match the site's domain.
    fix: Set LOCAL_DOMAIN, WEB_DOMAIN or ALTERNATE_DOMAINS, and let the proxy pass the Host header.
    source: rails/rails actionpack/lib/action_dispatch/middleware/host_authorization.rb @2a2db1e8d6d
  - match: 'Sidekiq: Upgrade to Sidekiq Pro for more features and support'
    role: noise
    meaning: The line advertises a product.
