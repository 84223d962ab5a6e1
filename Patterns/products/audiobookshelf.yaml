product: audiobookshelf
images: [ghcr.io/advplyr/audiobookshelf]
data:
  - {path: /config}
  - {path: /metadata}
rules:
  - match: '[Database] Failed to connect to db{cause}'
    class: path-not-permitted
    object: /config/absdatabase.sqlite
    meaning: The database file cannot be opened.
    fix: Keep /config on a local disk and give it to the user of the container.
    source: advplyr/audiobookshelf server/Database.js @1b46d680
