rules:
  - id: ruby/gem-missing
    title: 'A required Ruby gem or file is missing'
    severity: error
    match:
      - 'Could not find {module:word} in locally installed gems'
      - 'Could not find gem ''{module}'''
      - 'cannot load such file -- {module:path}'
    source: 'Ruby and its gems'
    examples:
      match:
        - 'Could not find pg-1.5.4 in locally installed gems (Bundler::GemNotFound)'
        - 'Could not find gem ''pg'' in locally installed gems.'
        - 'cannot load such file -- pg (LoadError)'
      no-match:
        - '=> Booting Puma'

  - id: ruby/migration-pending
    title: 'The database has not been migrated'
    severity: warning
    match:
      - 'ActiveRecord::PendingMigrationError'
    fix: Back up the database, then run `bin/rails db:migrate` in the application's container.
    source: 'Ruby and its gems'
    examples:
      match:
        - 'ActiveRecord::PendingMigrationError (Migrations are pending.)'
      no-match:
        - '=> Booting Puma'

  - id: ruby/server-already-running
    title: 'A stale pid file stops the Rails server from starting'
    severity: error
    match:
      - 'A server is already running'
    fix: >-
      If no other container runs a server from this folder, put rm -f tmp/pids/server.pid before the server in the
      start command.
    source: 'Ruby and its gems'
    examples:
      match:
        - 'A server is already running. Check /app/tmp/pids/server.pid.'
      no-match:
        - '=> Booting Puma'

  - id: ruby/uncaught
    title: 'A Ruby program failed with an uncaught error'
    severity: neutral
    match:
      - 'in `{method}'': {message} ({exception:word}Error)'
    unless:
      - 'LoadError'
      - 'key not found'
      - 'cannot load such file'
    source: 'Ruby and its gems'
    examples:
      match:
        - '/app/app.rb:3:in `load'': no configuration (RuntimeError)'
      no-match:
        - '=> Booting Puma'

  - id: ruby/variable-missing
    title: 'A Ruby program lacks a required variable or key'
    severity: error
    match:
      - 'key not found: "{variable}"'
      - 'Missing `secret_key_base` for'
    source: 'Ruby and its gems'
    examples:
      match:
        - 'in `fetch'': key not found: "STRIPE_KEY" (KeyError)'
        - 'Missing `secret_key_base` for ''production'' environment'
      no-match:
        - '=> Booting Puma'
