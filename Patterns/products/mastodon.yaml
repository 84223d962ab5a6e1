product: mastodon
images: [ghcr.io/mastodon/mastodon, tootsuite/mastodon, ghcr.io/mastodon/mastodon-streaming]
ready:
  - '* Listening on http://0.0.0.0:3000'
refuses:
  - says: 'Mastodon now requires that these variables are set:'
    class: setting-missing
    object: ACTIVE_RECORD_ENCRYPTION_PRIMARY_KEY
    means: The three encryption keys are missing.
    fix: 'Set the three variables that the line lists. An existing installation needs its old values: other keys cannot decrypt its data.'
    versions: ">=4.3"
    source: mastodon/mastodon config/initializers/active_record_encryption.rb @0a1fa5bb44ff
  - says: 'Migrations are pending. To resolve this issue, run:'
    class: database-not-prepared
    object: db:migrate
    means: The schema does not fit the new version.
    fix: Run bundle exec rails db:migrate in the web container once.
    source: rails/rails activerecord/lib/active_record/migration.rb @2a2db1e8d6d
  - says: 'Database not found: {name}.'
    class: database-not-prepared
    object: '{name}'
    means: The database was never created.
    fix: Check DB_NAME and the volume of the database. Run rails db:setup for a new installation only.
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
  - says: 'There is an issue connecting with your hostname: {host}.'
    class: connection-refused
    object: DB_HOST
    means: PostgreSQL is not found or does not answer.
    fix: Set DB_HOST to the service name.
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
  - says: "Missing `secret_key_base` for '{environment}' environment, set this string with `bin/rails credentials:edit`"
    class: setting-missing
    object: SECRET_KEY_BASE
    means: The secret key is missing.
    fix: Set SECRET_KEY_BASE.
    source: rails/rails railties/lib/rails/application/configuration.rb @2a2db1e8d6d
  - says: 'Blocked hosts: {host}'
    class: refused-by-policy
    object: LOCAL_DOMAIN
    means: The request's host name is not the one of the site.
    fix: Set LOCAL_DOMAIN, WEB_DOMAIN or ALTERNATE_DOMAINS, and let the proxy pass the Host header.
    source: rails/rails actionpack/lib/action_dispatch/middleware/host_authorization.rb @2a2db1e8d6d
harmless:
  - says: 'Sidekiq: Upgrade to Sidekiq Pro for more features and support'
    why: Advertisement.
data:
  - {path: /mastodon/public/system}
