product: pgvector
images: [pgvector/pgvector, ankane/pgvector]
refuses:
  - says: 'type "vector" does not exist'
    class: database-not-prepared
    object: CREATE EXTENSION vector
    means: The extension is in the image, but not turned on in this database or schema.
    fix: Run CREATE EXTENSION vector in the database that the program uses.
    source: orioledb/postgres src/backend/parser/parse_type.c @6aeb4e48
  - says: 'column cannot have more than {limit} dimensions for {kind} index'
    class: limit-reached
    object: vector
    means: The vectors are too long for an index of this kind.
    fix: Index them as halfvec, or use a model with fewer dimensions.
    source: pgvector/pgvector src/hnswbuild.c @e48241b4
harmless:
  - says: 'hnsw graph no longer fits into maintenance_work_mem'
    why: The index is built, only slower.
