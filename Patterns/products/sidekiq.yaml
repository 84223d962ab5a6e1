product: sidekiq
title: Sidekiq
images: [ruby]
rules:
  - match: 'Starting processing, hit Ctrl-C to stop'
    role: ready
  - match: 'You are connected to Redis {version}, Sidekiq requires Redis 7.0.0 or greater'
    class: protocol-mismatch
    object: '{version}'
    meaning: The Redis server is too old.
    fix: Use a newer Redis tag; it loads the existing data file.
    source: sidekiq/sidekiq lib/sidekiq/cli.rb @v8.1.7
    examples:
      match:
        - |
          sidekiq-1  | You are connected to Redis 6.2.14, Sidekiq requires Redis 7.0.0 or greater
          sidekiq-1 exited with code 1
  - match: "Your Redis configuration uses the namespace '{name}' but this feature is no longer supported in Sidekiq 7+."
    class: setting-invalid
    object: '{name}'
    meaning: The namespace option was removed.
    fix: Let the old version finish its queued, scheduled and retrying jobs first, because they are not moved. Then replace the namespace with an unused Redis database number.
    source: sidekiq/sidekiq lib/sidekiq/redis_client_adapter.rb @v8.1.7
    examples:
      match:
        - |
          sidekiq-1  | Your Redis configuration uses the namespace 'shop' but this feature is no longer supported in Sidekiq 7+.
          sidekiq-1 exited with code 1
  - match: 'REDIS_PROVIDER should be set to the name of the variable which contains the Redis URL, not a URL itself.'
    class: setting-invalid
    object: REDIS_PROVIDER
    meaning: The variable contains a URL instead of a variable name.
    fix: Set REDIS_URL and remove REDIS_PROVIDER.
    source: sidekiq/sidekiq lib/sidekiq/redis_connection.rb @v8.1.7
  - match: 'Please point Sidekiq to a Rails application or a Ruby file'
    class: start-command-broken
    object: '-r'
    meaning: The application is not found.
    fix: Set working_dir or pass -r.
    source: sidekiq/sidekiq lib/sidekiq/cli.rb @v8.1.7
    examples:
      match:
        - |
          sidekiq-1  | Please point Sidekiq to a Rails application or a Ruby file
          sidekiq-1 exited with code 1
  - match: 'Upgrade to Sidekiq Pro for more features and support'
    role: noise
    meaning: The line advertises a product.
