product: citus
images: [citusdata/citus]
repository: https://github.com/citusdata/citus
rules:
  - class: data-version
    match:
      - 'loaded Citus library version differs from installed extension version'
      - 'loaded Citus library version differs from latest available extension version'
    object: citus
    meaning: The Citus version in the image differs from the one in the database.
    fix: After a backup run ALTER EXTENSION citus UPDATE on each node, and start all nodes again.
    source: citusdata/citus src/backend/distributed/metadata/metadata_cache.c @a3d5708a
