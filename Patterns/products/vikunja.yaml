product: vikunja
images: [vikunja/vikunja]
repository: https://github.com/go-vikunja/vikunja
data:
  - {path: /app/vikunja/files, written: true}
  - {path: /db}
rules:
  - match: 'Could not connect to db: {cause}'
    class: connection-refused
    object: VIKUNJA_DATABASE_HOST
    meaning: The database does not answer or refuses the login.
    fix: Check VIKUNJA_DATABASE_TYPE, VIKUNJA_DATABASE_HOST, VIKUNJA_DATABASE_USER and VIKUNJA_DATABASE_PASSWORD.
    source: go-vikunja/vikunja pkg @762dc4eb
  - match: 'Could not parse publicurl'
    class: setting-invalid
    object: VIKUNJA_SERVICE_PUBLICURL
    meaning: The public address is not a full URL.
    fix: Set VIKUNJA_SERVICE_PUBLICURL=https://tasks.example.com/
    source: go-vikunja/vikunja pkg @762dc4eb
