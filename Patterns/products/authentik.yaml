product: authentik
images: [ghcr.io/goauthentik/server, beryju/authentik]
ready:
  - 'Starting HTTP server'
refuses:
  - says: 'Secret key missing, check https://goauthentik.io/docs/installation/.'
    class: setting-missing
    object: AUTHENTIK_SECRET_KEY
    means: The secret is not set, often because the .env file is not next to the compose file.
    fix: Set AUTHENTIK_SECRET_KEY and keep it for ever.
    source: goauthentik/authentik lifecycle/wait_for_db.py
  - says: 'PostgreSQL connection failed, retrying... ({cause})'
    class: connection-refused
    object: AUTHENTIK_POSTGRESQL__HOST
    means: The database does not answer yet or refuses; the reason is in brackets.
    fix: Normal for some seconds; else check host and password.
    source: goauthentik/authentik lifecycle/wait_for_db.py
  - says: 'password authentication failed for user "{user}"'
    class: wrong-credentials
    object: AUTHENTIK_POSTGRESQL__PASSWORD
    means: The password differs from the one in the database volume; PG_PASS was changed after the first start.
    fix: Change it in the database or put the old one back.
    source: text of the database server, see postgres
  - says: 'Redis Connection failed, retrying{cause}'
    class: connection-refused
    object: AUTHENTIK_REDIS__HOST
    means: Redis does not answer.
    fix: Start it; versions from 2025.10 on need none.
    versions: "<2025.10"
    source: seen in public reports
data:
  - {path: /media}
  - {path: /certs}
