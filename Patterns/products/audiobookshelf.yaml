product: audiobookshelf
images: [ghcr.io/advplyr/audiobookshelf]
repository: https://github.com/advplyr/audiobookshelf
data:
  - {path: /config}
  - {path: /metadata}
rules:
  - match: '[Database] Failed to connect to db{cause}'
    class: path-not-permitted
    object: /config/absdatabase.sqlite
    meaning: The database file cannot be opened.
    fix: Keep /config on a local disk and make the container's user its owner.
    source: advplyr/audiobookshelf server/Database.js @1b46d680
    examples:
      match:
        - |
          audiobookshelf-1  | [Database] Failed to connect to db SequelizeConnectionError: EACCES: permission denied
          audiobookshelf-1 exited with code 1
