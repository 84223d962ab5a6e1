product: miniflux
images: [miniflux/miniflux, ghcr.io/miniflux/miniflux]
repository: https://github.com/miniflux/v2
rules:
  - match: 'Starting HTTP server'
    role: ready
  - match: 'the database schema is not up to date'
    class: database-not-prepared
    object: RUN_MIGRATIONS
    meaning: The tables are missing or older than the program.
    fix: If the database has data, back it up first. Set RUN_MIGRATIONS=1.
    source: miniflux/v2 internal/database @106cdd09
    examples:
      match:
        - |
          miniflux-1  | the database schema is not up to date: current=v98 expected=v104
          miniflux-1 exited with code 1
