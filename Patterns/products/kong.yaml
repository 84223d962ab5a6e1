product: kong
images: [kong, kong/kong-gateway, kong/kong]
repository: https://github.com/Kong/kong
rules:
  - match: 'Database needs bootstrapping or is older than Kong'
    class: database-not-prepared
    object: kong migrations bootstrap
    meaning: The database has no Kong tables yet.
    fix: 'Prepare it once: `docker compose -f {compose-file} run --rm {service} kong migrations bootstrap`'
    source: Kong/kong kong/cmd/utils/migrations.lua @22246ef2
  - match: "New migrations available; run 'kong migrations up' to proceed"
    class: data-version
    object: kong migrations up
    meaning: The database is from an older version.
    fix: 'Make a backup, then: `docker compose -f {compose-file} run --rm {service} kong migrations up`'
    source: Kong/kong kong/cmd/utils/migrations.lua @22246ef2
  - match: "Database has pending migrations; run 'kong migrations finish'"
    class: data-version
    object: kong migrations finish
    meaning: An upgrade was begun and not finished.
    fix: 'Back up the database and stop all nodes of the old version, which cannot start afterwards. Then finish the upgrade: `docker compose -f {compose-file} run --rm {service} kong migrations finish`'
    source: Kong/kong kong/cmd/utils/migrations.lua @22246ef2
  - match: 'could not prepare Kong prefix at {path}'
    class: path-not-permitted
    object: '{path}'
    meaning: Kong cannot prepare its working folder or its nginx configuration.
    fix: Correct what the rest of the line names, often an invalid nginx setting. If the folder cannot be written, set KONG_PREFIX to a writable one.
    source: Kong/kong kong/cmd/prepare.lua @22246ef2
