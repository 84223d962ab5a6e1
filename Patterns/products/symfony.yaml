product: symfony
images: [php, dunglas/frankenphp]
ready:
  - 'ready to handle connections'
  - 'Consuming messages from transport'
refuses:
  - says: 'Environment variable not found: "{name}".'
    class: setting-missing
    object: '{name}'
    means: The settings use a variable that is not given.
    fix: Set it in the compose file or in .env.
    source: symfony/symfony src/Symfony/Component/DependencyInjection/EnvVarProcessor.php @5feb7493c37
  - says: 'Unable to create the "{name}" directory ({path}).'
    class: path-not-permitted
    object: '{path}'
    means: The cache or log folder cannot be made.
    fix: Give var/ to www-data.
    source: symfony/symfony src/Symfony/Component/HttpKernel/Kernel.php @5feb7493c37
  - says: 'Unable to write in the "{name}" directory ({path}).'
    class: path-not-permitted
    object: '{path}'
    means: The cache or log folder cannot be written.
    fix: Give var/ to www-data, and do not run the console as root.
    source: symfony/symfony src/Symfony/Component/HttpKernel/Kernel.php @5feb7493c37
  - says: 'Unable to read the "{path}" environment file.'
    class: file-missing
    object: .env
    means: The file is not in the image.
    fix: Copy it, or run composer dump-env prod.
    source: symfony/symfony src/Symfony/Component/Dotenv/Exception/PathException.php @5feb7493c37
  - says: 'No transport supports the given Messenger DSN.'
    class: module-missing
    object: MESSENGER_TRANSPORT_DSN
    means: The package for that kind of queue is not installed.
    fix: Require the transport package that the message names.
    source: symfony/symfony src/Symfony/Component/Messenger/Transport/TransportFactory.php @5feb7493c37
  - says: 'The receiver "{name}" does not exist.'
    class: setting-invalid
    object: '{name}'
    means: The worker's command names an unknown queue.
    fix: Correct the name in the command.
    source: symfony/symfony src/Symfony/Component/Messenger/Command/ConsumeMessagesCommand.php @5feb7493c37
  - says: 'Invalid URL env var "{name}": schema and host expected, "{value}" given.'
    class: setting-invalid
    object: '{name}'
    means: The address is incomplete.
    fix: Write it with scheme and host; percent-encode the password.
    source: symfony/symfony src/Symfony/Component/DependencyInjection/EnvVarProcessor.php @5feb7493c37
  - says: 'An exception occurred in the driver: could not find driver'
    class: module-missing
    object: pdo_pgsql, pdo_mysql
    means: The PDO driver is not in the image.
    fix: Add it to the Dockerfile.
    source: doctrine/dbal src/Exception/DriverException.php @afcd62473
  - says: 'An exception occurred in the driver: SQLSTATE[08006] [7] connection to server at "{host}" failed'
    class: connection-refused
    object: DATABASE_URL
    means: The database does not answer.
    fix: Use the service name in DATABASE_URL and wait for it.
    source: doctrine/dbal src/Exception/DriverException.php @afcd62473
