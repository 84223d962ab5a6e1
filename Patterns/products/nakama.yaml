product: nakama
images: [heroiclabs/nakama, registry.heroiclabs.com/heroiclabs/nakama]
repository: https://github.com/heroiclabs/nakama
data:
  - {path: /nakama/data}
rules:
  - match: 'Startup done'
    role: ready
  - class: database-not-prepared
    match:
      - 'Database schema not found, run `nakama migrate up`'
      - 'DB schema outdated, run `nakama migrate up`'
    object: nakama migrate up
    meaning: The tables of the database are missing or older than this version.
    fix: >-
      Start it with a command that runs /nakama/nakama migrate up with the same --database.address before the server;
      back up the database first.
    source: heroiclabs/nakama server/db.go @73ad9c15
    examples:
      match:
        - |
          nakama-1  | Database schema not found, run `nakama migrate up`
          nakama-1 exited with code 1
  - match: 'Error pinging database{cause}'
    class: connection-refused
    object: '--database.address'
    meaning: The database does not answer or refuses the login; the error field says which.
    fix: 'Use the service name in --database.address, and depends_on with condition: service_healthy.'
    source: heroiclabs/nakama server/db.go @73ad9c15
  - match: 'Bad database connection URL'
    class: setting-invalid
    object: '--database.address'
    meaning: The database URL cannot be parsed.
    fix: 'Write it as user:password@host:5432/nakama, without postgres:// and with special characters percent-encoded.'
    source: heroiclabs/nakama server/db.go @73ad9c15
  - match: 'At least one database address must be specified'
    class: setting-missing
    object: '--database.address'
    meaning: No database is given.
    fix: 'Add --database.address user:password@host:5432/nakama to the command.'
    source: heroiclabs/nakama server/config.go @73ad9c15
  - match: 'Failed initializing runtime modules'
    class: module-missing
    object: runtime module
    meaning: A module of your own game code cannot be loaded; the error field names it.
    fix: Correct the module; one in Go must be built with the plugin builder of exactly the same Nakama version.
    source: heroiclabs/nakama main.go @73ad9c15
  - match: 'Could not parse config file'
    class: setting-invalid
    meaning: The configuration file is not valid YAML, or contains unknown keys.
    fix: Correct the file that the path field names.
    source: heroiclabs/nakama server/config.go @73ad9c15
  - match: 'Could not read config file{cause}'
    class: file-missing
    meaning: The file given with --config is not in the container.
    fix: Mount it at the path that the line names.
    source: heroiclabs/nakama server/config.go @73ad9c15
  - match: 'insecure default parameter value, change this for production!'
    role: noise
    meaning: Nakama still runs. Change the default keys before others can reach it.
