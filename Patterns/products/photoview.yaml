product: photoview
images: [photoview/photoview, viktorstrate/photoview]
repository: https://github.com/photoview/photoview
data:
  - {path: /home/photoview/media-cache}
rules:
  - match: 'Photoview UI public endpoint ready at'
    role: ready
  - match: 'Could not connect to database: {cause}'
    class: connection-refused
    object: PHOTOVIEW_MYSQL_URL
    meaning: The database cannot be opened; the rest of the line says why.
    fix: Use the service name of the database in the address, with the right password, and wait until it is healthy.
    source: photoview/photoview api/server.go @91cbeb41
  - match: 'Environment variable {VARIABLE} missing, exiting'
    class: setting-missing
    object: '{VARIABLE}'
    meaning: The address of the chosen database is not given.
    fix: 'Set {VARIABLE}, or PHOTOVIEW_DATABASE_DRIVER to the database that you use.'
    source: photoview/photoview api/database/database.go @91cbeb41
  - match: 'Could not migrate database: {cause}'
    class: data-version
    meaning: The schema cannot be migrated to this version.
    fix: >-
      Back up the database; for SQLite, stop the container and copy its whole folder. Then fix the error in the line.
      Only if the migration still fails, restore a backup with the earlier image; changes since the backup are lost.
    replaces-data: true
    source: photoview/photoview api/server.go @91cbeb41
    examples:
      match:
        - |
          photoview-1  | Could not migrate database: unsupported file format
          photoview-1 exited with code 1
      no-match:
        - 'Could not migrate database: No space left on device'
  - match: 'Could not initialize face detector: {cause}'
    class: file-missing
    object: '/app/data/models'
    meaning: The face detection models cannot be read.
    fix: Do not mount over /app/data.
    source: photoview/photoview api/server.go @91cbeb41
  - match: 'No .env file found. If Photoview runs in Docker, this is expected and correct.'
    role: noise
    meaning: The line itself says that it is harmless.
