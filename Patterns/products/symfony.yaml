product: symfony
title: Symfony
images: [php, dunglas/frankenphp]
rules:
  - role: ready
    match:
      - 'Consuming messages from transport'
  - match: 'Environment variable not found: "{name}".'
    class: setting-missing
    object: '{name}'
    meaning: The settings use a variable that is not set.
    fix: Set it in the compose file or in .env.
    source: symfony/symfony src/Symfony/Component/DependencyInjection/EnvVarProcessor.php @5feb7493c37
  - match: 'Unable to create the "{name}" directory ({path}).'
    class: path-not-permitted
    object: '{path}'
    meaning: The cache or log folder cannot be created.
    fix: Change the owner of var/ to www-data.
    source: symfony/symfony src/Symfony/Component/HttpKernel/Kernel.php @5feb7493c37
    examples:
      match:
        - |
          symfony-1  | Unable to create the "cache" directory (/app/var/cache/prod).
          symfony-1 exited with code 1
  - match: 'Unable to write in the "{name}" directory ({path}).'
    class: path-not-permitted
    object: '{path}'
    meaning: The cache or log folder cannot be written.
    fix: Change the owner of var/ to www-data, and do not run the console as root.
    source: symfony/symfony src/Symfony/Component/HttpKernel/Kernel.php @5feb7493c37
    examples:
      match:
        - |
          symfony-1  | Unable to write in the "cache" directory (/app/var/cache/prod).
          symfony-1 exited with code 1
  - match: 'Unable to read the "{path}" environment file.'
    class: file-missing
    object: .env
    meaning: The file is not in the image.
    fix: Copy it, or run composer dump-env prod.
    source: symfony/symfony src/Symfony/Component/Dotenv/Exception/PathException.php @5feb7493c37
  - match: 'No transport supports the given Messenger DSN.'
    class: module-missing
    object: MESSENGER_TRANSPORT_DSN
    meaning: The package for that kind of queue is not installed.
    fix: Require the transport package that the message names.
    source: symfony/symfony src/Symfony/Component/Messenger/Transport/TransportFactory.php @5feb7493c37
  - match: 'The receiver "{name}" does not exist.'
    class: setting-invalid
    object: '{name}'
    meaning: The worker's command names an unknown queue.
    fix: Correct the name in the command.
    source: symfony/symfony src/Symfony/Component/Messenger/Command/ConsumeMessagesCommand.php @5feb7493c37
  - match: 'Invalid URL env var "{name}": schema and host expected, "{value}" given.'
    class: setting-invalid
    object: '{name}'
    meaning: The address is incomplete.
    fix: Write it with scheme and host; percent-encode the password.
    source: symfony/symfony src/Symfony/Component/DependencyInjection/EnvVarProcessor.php @5feb7493c37
  - match: 'An exception occurred in the driver: could not find driver'
    class: module-missing
    object: pdo_pgsql, pdo_mysql
    meaning: The PDO driver is not in the image.
    fix: Add it to the Dockerfile.
    source: doctrine/dbal src/Exception/DriverException.php @afcd62473
  - match: 'An exception occurred in the driver: SQLSTATE[08006] [7] connection to server at "{host}" failed'
    class: connection-refused
    object: DATABASE_URL
    meaning: The database does not answer.
    fix: Use the service name in DATABASE_URL and wait for it.
    source: doctrine/dbal src/Exception/DriverException.php @afcd62473
