product: chatwoot
images: [chatwoot/chatwoot]
ready:
  - 'Listening on http'
refuses:
  - says: 'relation "installation_configs" does not exist'
    class: database-not-prepared
    object: 'db:chatwoot_prepare'
    means: The tables were never made.
    fix: 'Check that it points to the right database. Only on an empty one, load the schema once: `docker compose -f {compose-file} run --rm {service} bundle exec rails db:chatwoot_prepare`'
    source: chatwoot/chatwoot#11039; chatwoot/chatwoot lib/tasks/db_enhancements.rake
  - says: "Failed to enable 'vector' extension."
    class: module-missing
    object: vector
    means: PostgreSQL has no pgvector, which version 4 needs.
    fix: Back up the database and use the image pgvector/pgvector of the same PostgreSQL version, then migrate again.
    source: chatwoot/chatwoot#10933
  - says: 'could not open extension control file "{path}/vector.control"'
    class: module-missing
    object: vector
    means: PostgreSQL has no pgvector, which version 4 needs.
    fix: Back up the database and use the image pgvector/pgvector of the same PostgreSQL version, then migrate again.
    source: chatwoot/chatwoot#11475
  - says: 'relation "captain_inboxes" does not exist'
    class: database-not-prepared
    object: 'db:chatwoot_prepare'
    means: The database was not migrated after an upgrade.
    fix: 'Back it up, then run once: `docker compose -f {compose-file} run --rm {service} bundle exec rails db:chatwoot_prepare`'
    source: chatwoot/chatwoot#10858; chatwoot/chatwoot lib/tasks/db_enhancements.rake
harmless:
  - says: 'Waiting for postgres to become ready....'
    why: It prints this on each start and goes on when the database answers.
  - says: 'IP_LOOKUP_API_KEY empty. Skipping geoip database setup'
    why: Optional.
data:
  - {path: /app/storage}
