product: chatwoot
images: [chatwoot/chatwoot]
repository: https://github.com/chatwoot/chatwoot
data:
  - {path: /app/storage}
rules:
  - match: 'relation "installation_configs" does not exist'
    class: database-not-prepared
    object: 'db:chatwoot_prepare'
    meaning: The tables were never created.
    fix: 'Check that it points to the right database. Only on an empty one, load the schema once: `docker compose -f {compose-file} run --rm {service} bundle exec rails db:chatwoot_prepare`'
    source: chatwoot/chatwoot#11039; chatwoot/chatwoot lib/tasks/db_enhancements.rake
  - match: "Failed to enable 'vector' extension."
    class: module-missing
    object: vector
    meaning: PostgreSQL has no pgvector, which version 4 needs.
    fix: Back up the database and use the image pgvector/pgvector of the same PostgreSQL version, then migrate again.
    source: chatwoot/chatwoot#10933
  - match: 'could not open extension control file "{path}/vector.control"'
    class: module-missing
    object: vector
    meaning: PostgreSQL has no pgvector, which version 4 needs.
    fix: Back up the database and use the image pgvector/pgvector of the same PostgreSQL version, then migrate again.
    source: chatwoot/chatwoot#11475
  - match: 'relation "captain_inboxes" does not exist'
    class: database-not-prepared
    object: 'db:chatwoot_prepare'
    meaning: The database was not migrated after an upgrade.
    fix: 'Back it up, then run once: `docker compose -f {compose-file} run --rm {service} bundle exec rails db:chatwoot_prepare`'
    source: chatwoot/chatwoot#10858; chatwoot/chatwoot lib/tasks/db_enhancements.rake
  - match: 'Waiting for postgres to become ready....'
    role: noise
    meaning: It prints this on each start and continues when the database answers.
  - match: 'IP_LOOKUP_API_KEY empty. Skipping geoip database setup'
    role: noise
    meaning: Optional.
