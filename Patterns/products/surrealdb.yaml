product: surrealdb
images: [surrealdb/surrealdb]
ready:
  - 'Started web server on'
refuses:
  - says: 'The data stored on disk is out-of-date with this version'
    class: data-version
    object: surreal fix
    means: The data was written by an older version.
    fix: Make a backup, then run surreal fix with the path of the data.
    source: surrealdb/surrealdb surrealdb/core/src/err/mod.rs @a97d3af8
data:
  - {path: /data, note: as given in the start command}
