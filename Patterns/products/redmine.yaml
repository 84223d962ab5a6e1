product: redmine
images: [redmine]
ready:
  - '* Listening on http'
  - 'WEBrick::HTTPServer#start'
refuses:
  - says: 'both {variable} and {file} are set (but are exclusive)'
    class: setting-invalid
    object: '{variable}'
    means: The same value is given directly and as a file.
    fix: Remove one of the two.
    source: docker-library/redmine docker-entrypoint.sh @f772dee7
harmless:
  - says: 'missing REDMINE_DB_MYSQL, REDMINE_DB_POSTGRES, or REDMINE_DB_SQLSERVER'
    why: It uses SQLite.
  - says: 'no *SECRET_KEY_BASE set'
    why: A secret is made by itself; logins end when the container is replaced.
data:
  - {path: /usr/src/redmine/files}
