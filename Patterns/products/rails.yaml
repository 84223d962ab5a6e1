product: rails
title: Rails
images: [ruby]
rules:
  - match: '* Listening on http://{}:'
    role: ready
  - match: 'Use Ctrl-C to stop'
    role: ready
    any-program: true
  - match: 'A server is already running (pid: {}, file: {path}).'
    class: data-locked
    any-program: true
    object: tmp/pids/server.pid
    meaning: The pid file names a process that exists; in a container, a new process often gets the pid of the former run.
    fix: If no other container runs a server from this folder, put rm -f tmp/pids/server.pid before the server in the start command.
    source: rack/rackup lib/rackup/server.rb @v2.3.1
  - match: 'Database not found: {name}.'
    class: database-not-prepared
    object: '{name}'
    meaning: The database does not exist.
    fix: 'Check the name and the volume of the database. If it is a new one, create it: `docker compose -f {compose-file} run --rm {service} bin/rails db:prepare`'
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
  - match: 'There is an issue connecting with your hostname: {host}.'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database host is not found or does not answer.
    fix: Use the service name and wait for the database.
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
  - match: 'There is an issue connecting to your database with your username/password, username: {user}.'
    class: wrong-credentials
    object: '{user}'
    meaning: The login is refused.
    fix: Use the same user name and password as the database container.
    source: rails/rails activerecord/lib/active_record/errors.rb @2a2db1e8d6d
    examples:
      match:
        - |
          rails-1  | There is an issue connecting to your database with your username/password, username: app.
          rails-1 exited with code 1
  - match: 'Migrations are pending. To resolve this issue, run:'
    class: database-not-prepared
    object: db:migrate
    meaning: The schema is older than the code.
    fix: 'Back up the database, and run the migrations: `docker compose -f {compose-file} exec {service} bin/rails db:migrate`'
    source: rails/rails activerecord/lib/active_record/migration.rb @2a2db1e8d6d
  - match: "Missing `secret_key_base` for '{environment}' environment, set this string with `bin/rails credentials:edit`"
    class: setting-missing
    object: SECRET_KEY_BASE
    meaning: The secret key is missing in production.
    fix: Set SECRET_KEY_BASE or RAILS_MASTER_KEY.
    source: rails/rails railties/lib/rails/application/configuration.rb @2a2db1e8d6d
  - match: 'Missing encryption key to decrypt file with.'
    class: setting-missing
    object: RAILS_MASTER_KEY
    meaning: The key for the credentials is not in the image.
    fix: Set RAILS_MASTER_KEY.
    source: rails/rails activesupport/lib/active_support/encrypted_file.rb @2a2db1e8d6d
  - match: 'Blocked hosts: {host}'
    class: refused-by-policy
    object: config.hosts
    meaning: The request's host name is not allowed.
    fix: If {host} is a name of your site or service, add it to config.hosts.
    source: rails/rails actionpack/lib/action_dispatch/middleware/host_authorization.rb @2a2db1e8d6d
  - match: 'Could not load database configuration. No such file - {path}'
    class: file-missing
    object: config/database.yml
    meaning: The file is not in the image, often because of .dockerignore.
    fix: Copy it in, or set DATABASE_URL.
    source: rails/rails railties/lib/rails/application/configuration.rb @2a2db1e8d6d
  - match: 'No application configured, nothing to run'
    class: file-missing
    object: config.ru
    meaning: Puma finds no application.
    fix: Set working_dir, or copy config.ru.
    source: puma/puma lib/puma/cluster.rb @ff2e2126
  - match: 'in locally installed gems'
    class: module-missing
    object: Gemfile.lock
    meaning: A gem is not installed, or a mounted folder hides the gems of the image.
    fix: Build the image again after a change of the Gemfile.
    source: rubygems/bundler
