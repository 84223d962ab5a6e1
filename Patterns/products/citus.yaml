product: citus
images: [citusdata/citus]
refuses:
  - says:
      - 'loaded Citus library version differs from installed extension version'
      - 'loaded Citus library version differs from latest available extension version'
    class: data-version
    object: citus
    means: The image has another version than the database.
    fix: After a backup run ALTER EXTENSION citus UPDATE on each node, and start all nodes again.
    source: citusdata/citus src/backend/distributed/metadata/metadata_cache.c @a3d5708a
