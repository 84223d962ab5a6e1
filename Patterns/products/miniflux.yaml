product: miniflux
images: [miniflux/miniflux, ghcr.io/miniflux/miniflux]
ready:
  - 'Starting HTTP server'
refuses:
  - says: 'the database schema is not up to date'
    class: database-not-prepared
    object: RUN_MIGRATIONS
    means: The tables are missing or older than the program.
    fix: Set RUN_MIGRATIONS=1.
    source: miniflux/v2 internal/database @106cdd09
