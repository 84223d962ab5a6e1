product: authentik
images: [ghcr.io/goauthentik/server, beryju/authentik]
repository: https://github.com/goauthentik/authentik
data:
  - {path: /media}
  - {path: /certs}
rules:
  - match: 'Starting HTTP server'
    role: ready
  - match: 'Secret key missing, check https://goauthentik.io/docs/installation/.'
    class: setting-missing
    object: AUTHENTIK_SECRET_KEY
    meaning: The secret is not set, often because the .env file is not next to the compose file.
    fix: Set AUTHENTIK_SECRET_KEY and never change it.
    source: goauthentik/authentik lifecycle/wait_for_db.py
  - match: 'PostgreSQL connection failed, retrying... ({cause})'
    class: connection-refused
    object: AUTHENTIK_POSTGRESQL__HOST
    meaning: The database is not responding yet or rejects the connection; the reason is in parentheses.
    fix: This is normal for a few seconds. If it persists, check the host and password.
    source: goauthentik/authentik lifecycle/wait_for_db.py
    examples:
      match:
        - |
          authentik-1  | PostgreSQL connection failed, retrying... (connection failed: Connection refused)
  - match: 'password authentication failed for user "{user}"'
    class: wrong-credentials
    object: AUTHENTIK_POSTGRESQL__PASSWORD
    meaning: The password differs from the one in the database volume; PG_PASS was changed after the first start.
    fix: Change it in the database or put the old one back.
    source: text of the database server, see postgres
  - match: 'Redis Connection failed, retrying{cause}'
    class: connection-refused
    object: AUTHENTIK_REDIS__HOST
    meaning: Redis does not answer.
    fix: Start Redis; versions 2025.10 and later do not need it.
    versions: "<2025.10"
    source: seen in public reports
    examples:
      match:
        - |
          authentik-1  | Redis Connection failed, retrying... (Error 111 connecting to redis:6379. Connection refused.)
  - match: 'Major version skips are not allowed'
    class: data-version
    meaning: authentik migrates only from the release before it, and has refused this database.
    fix: >-
      Go back to the version that ran before, and back up the database. Then start the newest patch of each release in
      turn, and let its migrations finish.
    source: goauthentik/authentik website/docs/install-config/upgrade.mdx @0301574b; lifecycle/migrate.py
    examples:
      match:
        - 'RuntimeError: Major version skips are not allowed. Please upgrade one major version at a time.'
  - match: 'Failed to process message authentik.outposts.tasks.outpost_service_connection_monitor({}FileNotFoundError'
    role: noise
    meaning: The default Docker integration finds no socket. Only outposts that authentik deploys itself need one.
    source: takwerx/infra-TAK#23
