product: laravel-php-fpm
title: Laravel or PHP-FPM
images: [php, serversideup/php, laravelsail/php83-composer, bitnami/laravel]
data:
  - {path: /var/www/html, read: true, note: 'uid: 33 (Debian) or 82 (Alpine)'}
rules:
  - role: ready
    match:
      - 'Server running on [http'
  - match: 'No application encryption key has been specified.'
    class: setting-missing
    any-program: true
    object: APP_KEY
    meaning: The key is missing.
    fix: If the application has data, set APP_KEY to the old key, which decrypts it. For a new installation, generate one with artisan key:generate --show.
    source: laravel/framework src/Illuminate/Encryption/MissingAppKeyException.php @bd71b45fbb
    examples:
      match:
        - |
          laravel-php-fpm-1  | No application encryption key has been specified.
  - match: 'Unsupported cipher or incorrect key length.'
    class: setting-invalid
    object: APP_KEY
    meaning: The key has a wrong length.
    fix: 'Copy the whole key, including its base64: prefix.'
    source: laravel/framework src/Illuminate/Encryption/Encrypter.php @bd71b45fbb
    examples:
      match:
        - |
          laravel-php-fpm-1  | Unsupported cipher or incorrect key length.
  - match: 'The MAC is invalid.'
    class: setting-invalid
    object: APP_KEY
    meaning: Data was encrypted with another key.
    fix: Put back the old key.
    source: laravel/framework src/Illuminate/Encryption/Encrypter.php @bd71b45fbb
  - match: 'Please provide a valid cache path.'
    class: file-missing
    object: storage/framework/views
    meaning: The storage folders are missing, usually hidden by an empty volume.
    fix: Create storage/framework/{views,cache,sessions} and make www-data their owner.
    source: laravel/framework src/Illuminate/View/Compilers/Compiler.php @bd71b45fbb
    examples:
      match:
        - |
          laravel-php-fpm-1  | Please provide a valid cache path.
  - match: 'Vite manifest not found at: {path}'
    class: file-missing
    object: public/build/manifest.json
    meaning: The front end was not built, or the mounted folder hides it.
    fix: Run npm run build in the image or on the host.
    source: laravel/framework src/Illuminate/Foundation/Vite.php @bd71b45fbb
  - match: 'Database file at path [{path}] does not exist. Ensure this is an absolute path to the database.'
    class: file-missing
    object: '{path}'
    meaning: SQLite is the default and its file is missing.
    fix: Set DB_CONNECTION to your database, or mount the SQLite file that holds the data. Create an empty file only for a new installation.
    source: laravel/framework src/Illuminate/Database/SQLiteDatabaseDoesNotExistException.php @bd71b45fbb
  - match: 'Please make sure the PHP Redis extension is installed and enabled.'
    class: module-missing
    object: redis
    meaning: The extension is not in the image.
    fix: Install it, or set REDIS_CLIENT to predis.
    source: laravel/framework src/Illuminate/Redis/Connectors/PhpRedisConnector.php @bd71b45fbb
  - match: 'The stream or file "{path}/storage/logs/laravel.log" could not be opened in append mode: Failed to open stream: Permission denied'
    class: path-not-permitted
    object: storage
    meaning: The web server's user cannot write inside the storage folder.
    fix: Make www-data (33, or 82 on Alpine) the owner of storage and bootstrap/cache.
    source: Seldaek/monolog src/Monolog/Handler/StreamHandler.php @57eb1028; laravel/docs deployment.md @86077535
    examples:
      match:
        - |
          laravel-php-fpm-1  | The stream or file "/var/www/html/storage/logs/laravel.log" could not be opened in append mode: Failed to open stream: Permission denied
  - match: "unable to bind listening socket for address '{address}'"
    class: port-taken
    object: '{address}'
    meaning: PHP-FPM cannot open its port or socket.
    fix: Free port 9000 or correct listen.
    source: php/php-src sapi/fpm/fpm/fpm_sockets.c @00443c77e48c
  - match: 'Another FPM instance seems to already listen on {path}'
    class: port-taken
    object: '{path}'
    meaning: A second PHP-FPM uses the same socket.
    fix: Start only one.
    source: php/php-src sapi/fpm/fpm/fpm_sockets.c @00443c77e48c
  - match: 'could not find driver'
    class: module-missing
    any-program: true
    object: pdo_mysql
    meaning: PHP has no driver for this database.
    fix: Add docker-php-ext-install pdo_mysql (or pdo_pgsql) to the Dockerfile and build again.
    source: seen in public reports
  - match: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: DB_HOST
    meaning: The database does not answer at that address.
    usual-fix: true
    fix: Set DB_HOST to the name of the database service, not to localhost or 127.0.0.1.
    source: seen in public reports
  - match: "SQLSTATE[HY000] [1045] Access denied for user '{user}'"
    class: wrong-credentials
    object: '{user}'
    meaning: The database refuses the login.
    fix: Use the same password in DB_PASSWORD and in the database service; a changed password has no effect on a database that already exists.
    source: seen in public reports
  - match: "Base table or view not found: 1146 Table '{table}' doesn't exist"
    class: database-not-prepared
    object: '{table}'
    meaning: The tables have not been created yet.
    fix: 'Check that DB_DATABASE names the right database and back it up, then run the migrations: `docker compose -f {compose-file} exec {service} php artisan migrate --force`'
    source: seen in public reports
  - match: 'Nothing to migrate'
    role: noise
    any-program: true
    meaning: Normal.
  - match: "'user' directive is ignored when FPM is not running as root"
    role: noise
    meaning: Normal when the container has its own user.
  - match: "'group' directive is ignored when FPM is not running as root"
    role: noise
    meaning: Normal when the container has its own user.
  - match: 'PHP Deprecated: '
    role: noise
    meaning: A hint for the developer.
  - match: 'PHP Notice: '
    role: noise
    meaning: A hint for the developer.
