product: surrealdb
images: [surrealdb/surrealdb]
repository: https://github.com/surrealdb/surrealdb
data:
  - {path: /data, note: as given in the start command}
rules:
  - match: 'Started web server on'
    role: ready
  - match: 'The data stored on disk is out-of-date with this version'
    class: data-version
    object: surreal fix
    meaning: The data was written by an older version.
    fix: Make a backup, then run surreal fix with the path of the data.
    source: surrealdb/surrealdb surrealdb/core/src/err/mod.rs @a97d3af8
