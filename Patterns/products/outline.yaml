product: outline
images: [outlinewiki/outline, docker.getoutline.com/outlinewiki/outline]
repository: https://github.com/outline/outline
data:
  - {path: /var/lib/outline/data}
rules:
  - match: 'Listening on http://localhost:{} /'
    role: ready
  - match: 'Environment configuration is invalid, please check the following:'
    class: setting-missing
    meaning: The next lines name each wrong or missing variable.
    fix: Correct them in the environment.
    source: outline/outline server/env.ts @d77dcdf853
  - match: 'The SECRET_KEY environment variable must be exactly 64 hexadecimal characters'
    class: setting-invalid
    object: SECRET_KEY
    meaning: The key has the wrong format.
    fix: >-
      If Outline has data, use the old key: another one makes it unreadable. For a new installation, generate one with
      openssl rand -hex 32 and keep it.
    source: outline/outline server/env.ts @d77dcdf853
    examples:
      match:
        - |
          outline-1  | The SECRET_KEY environment variable must be exactly 64 hexadecimal characters
          outline-1 exited with code 1
  - match: 'The database does not support SSL connections. Set the `PGSSLMODE` environment variable to `disable` or enable SSL on your database server.'
    class: tls
    object: PGSSLMODE
    meaning: PostgreSQL in the stack does not have TLS enabled.
    fix: 'Enable TLS on the database: give PostgreSQL a certificate and set ssl=on.'
    source: outline/outline server/storage/database.ts @d77dcdf853
    examples:
      match:
        - 'ERROR The database does not support SSL connections. Set the `PGSSLMODE` environment variable to `disable` or enable SSL on your database server.'
  - match: 'Failed to connect to database{cause}'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database does not answer or refuses the login.
    fix: Check host, user and password; wait for the database.
    source: outline/outline server/storage/database.ts @d77dcdf853
  - match: 'Ensure special characters in database URL are encoded'
    class: setting-invalid
    object: DATABASE_URL
    meaning: The database URL cannot be parsed.
    fix: Percent-encode the password.
    source: outline/outline server/storage/database.ts @d77dcdf853
  - match: 'Redis maximum retries exceeded'
    class: connection-refused
    object: REDIS_URL
    meaning: Redis does not answer.
    fix: Set REDIS_URL=redis://redis:6379, with the name of the Redis service.
    source: outline/outline server/storage/redis.ts @d77dcdf853
  - match: 'Port {port} is already in use. Exiting…'
    class: port-taken
    object: '{port}'
    meaning: Port {port} is already in use.
    fix: Free it or set PORT.
    source: outline/outline server/main.ts @d77dcdf853
  - match: 'Failed to run database migration checks'
    class: data-version
    object: postgres
    meaning: The migrations could not be checked or run.
    fix: >-
      Back up the database, fix the error below this line, and start again. Only if the migration still fails, restore
      the backup from before the upgrade; changes since the backup are lost.
    replaces-data: true
    source: outline/outline server/utils/startup.ts @d77dcdf853
    examples:
      match:
        - |
          outline-1  | Failed to run database migration checks
          outline-1 exited with code 1
      no-match:
        - 'Failed to run database migration checks: Permission denied'
  - match: 'Enforced https was disabled with FORCE_HTTPS env variable'
    role: noise
    meaning: Expected with the current settings.
