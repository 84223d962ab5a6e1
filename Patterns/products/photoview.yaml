product: photoview
images: [photoview/photoview, viktorstrate/photoview]
ready:
  - 'Photoview UI public endpoint ready at'
refuses:
  - says: 'Could not connect to database: {cause}'
    class: connection-refused
    object: PHOTOVIEW_MYSQL_URL
    means: The database cannot be opened; the rest of the line says why.
    fix: Use the service name of the database in the address, with the right password, and wait until it is healthy.
    source: photoview/photoview api/server.go @91cbeb41
  - says: 'Environment variable {VARIABLE} missing, exiting'
    class: setting-missing
    object: '{VARIABLE}'
    means: The address of the chosen database is not given.
    fix: 'Set {VARIABLE}, or PHOTOVIEW_DATABASE_DRIVER to the database that you use.'
    source: photoview/photoview api/database/database.go @91cbeb41
  - says: 'Could not migrate database: {cause}'
    class: data-version
    means: The schema cannot be brought to this version.
    fix: Restore a backup with the earlier image, or mend what the line names.
    source: photoview/photoview api/server.go @91cbeb41
  - says: 'Could not initialize face detector: {cause}'
    class: file-missing
    object: '/app/data/models'
    means: The models for faces cannot be read.
    fix: Do not mount over /app/data.
    source: photoview/photoview api/server.go @91cbeb41
harmless:
  - says: 'No .env file found. If Photoview runs in Docker, this is expected and correct.'
    why: It says so itself.
data:
  - {path: /home/photoview/media-cache}
