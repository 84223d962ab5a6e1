product: redmine
images: [redmine]
repository: https://github.com/docker-library/redmine
data:
  - {path: /usr/src/redmine/files, written: true}
rules:
  - role: ready
    match:
      - '* Listening on http'
      - 'WEBrick::HTTPServer#start'
  - match: 'both {variable} and {file} are set (but are exclusive)'
    class: setting-invalid
    object: '{variable}'
    meaning: The same value is given directly and as a file.
    fix: Remove one of the two.
    source: docker-library/redmine docker-entrypoint.sh @f772dee7
  - match: 'missing REDMINE_DB_MYSQL, REDMINE_DB_POSTGRES, or REDMINE_DB_SQLSERVER'
    role: noise
    meaning: It uses SQLite.
  - match: 'no *SECRET_KEY_BASE set'
    role: noise
    meaning: A secret is generated automatically; users are logged out when the container is replaced.
