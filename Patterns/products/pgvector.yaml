product: pgvector
images: [pgvector/pgvector, ankane/pgvector]
repository: https://github.com/pgvector/pgvector
rules:
  - match: 'type "vector" does not exist'
    class: database-not-prepared
    object: CREATE EXTENSION vector
    meaning: The extension is in the image, but not turned on in this database or schema.
    fix: Run CREATE EXTENSION vector in the database that the program uses.
    source: orioledb/postgres src/backend/parser/parse_type.c @6aeb4e48
  - match: 'column cannot have more than {limit} dimensions for {kind} index'
    class: limit-reached
    object: vector
    meaning: The vectors are too long for an index of this kind.
    fix: Index them as halfvec, or use a model with fewer dimensions.
    source: pgvector/pgvector src/hnswbuild.c @e48241b4
  - match: 'hnsw graph no longer fits into maintenance_work_mem'
    role: noise
    meaning: The index is built, only slower.
