product: nakama
images: [heroiclabs/nakama, registry.heroiclabs.com/heroiclabs/nakama]
ready:
  - 'Startup done'
refuses:
  - says:
      - 'Database schema not found, run `nakama migrate up`'
      - 'DB schema outdated, run `nakama migrate up`'
    class: database-not-prepared
    object: nakama migrate up
    means: The tables of the database are missing or older than this version.
    fix: Start it with a command that runs /nakama/nakama migrate up with the same --database.address before the server; copy the database first.
    source: heroiclabs/nakama server/db.go @73ad9c15
  - says: 'Error pinging database{cause}'
    class: connection-refused
    object: '--database.address'
    means: The database does not answer or refuses the login; the error field says which.
    fix: 'Use the service name in --database.address, and depends_on with condition: service_healthy.'
    source: heroiclabs/nakama server/db.go @73ad9c15
  - says: 'Bad database connection URL'
    class: setting-invalid
    object: '--database.address'
    means: The address of the database cannot be read.
    fix: 'Write it as user:password@host:5432/nakama, without postgres:// and with special characters percent-encoded.'
    source: heroiclabs/nakama server/db.go @73ad9c15
  - says: 'At least one database address must be specified'
    class: setting-missing
    object: '--database.address'
    means: No database is given.
    fix: 'Add --database.address user:password@host:5432/nakama to the command.'
    source: heroiclabs/nakama server/config.go @73ad9c15
  - says: 'Failed initializing runtime modules'
    class: module-missing
    object: runtime module
    means: A module of your own game code cannot be loaded; the error field names it.
    fix: Correct the module; one in Go must be built with the plugin builder of exactly the same Nakama version.
    source: heroiclabs/nakama main.go @73ad9c15
  - says: 'Could not parse config file'
    class: setting-invalid
    means: The configuration file is not valid YAML, or holds unknown names.
    fix: Correct the file that the path field names.
    source: heroiclabs/nakama server/config.go @73ad9c15
  - says: 'Could not read config file{cause}'
    class: file-missing
    means: The file given with --config is not in the container.
    fix: Mount it at the path that the line names.
    source: heroiclabs/nakama server/config.go @73ad9c15
harmless:
  - says: 'insecure default parameter value, change this for production!'
    why: It runs; change the keys before others can reach it.
data:
  - {path: /nakama/data}
