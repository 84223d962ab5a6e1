# PHP, PHP-FPM and Laravel.
rules:
  - match:
      - 'PDOException: could not find driver'
      - 'could not find driver (Connection:'
      - 'could not find driver (SQL:'
    class: module-missing
    title: PHP has no PDO driver for the database
    meaning: The official PHP images include only the SQLite driver.
    fix: >-
      Add `RUN docker-php-ext-install pdo_mysql` to the Dockerfile, or pdo_pgsql after installing libpq-dev. Then
      rebuild the image.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught PDOException: could not find driver in /app/index.php:3'

  - match:
      - 'Call to undefined function mysqli_'
      - 'Class "mysqli" not found'
      - 'Class ''mysqli'' not found'
    class: module-missing
    title: The PHP extension mysqli is not installed
    meaning: The official PHP images do not include it.
    fix: Add `RUN docker-php-ext-install mysqli` to the Dockerfile, and rebuild the image.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Class "mysqli" not found in /var/www/html/db.php:3'

  - match: 'Call to undefined function mysql_connect'
    class: module-missing
    title: The code uses the removed mysql extension
    meaning: PHP 7 removed the mysql_ functions.
    fix: Port the code to mysqli or PDO, and install that extension with docker-php-ext-install.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function mysql_connect() in /var/www/html/db.php:3'

  - match:
      - 'Class "Redis" not found'
      - 'Class ''Redis'' not found'
    class: module-missing
    title: The PHP extension redis is not installed
    meaning: It is a PECL extension, which the official PHP images do not include.
    fix: Add `RUN pecl install redis && docker-php-ext-enable redis` to the Dockerfile, and rebuild the image.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Class "Redis" not found in /app/index.php:3'

  - match:
      - 'Class "ZipArchive" not found'
      - 'Class ''ZipArchive'' not found'
    class: module-missing
    title: The PHP extension zip is not installed
    meaning: The official PHP images do not include it.
    fix: Install libzip-dev and run `docker-php-ext-install zip` in the Dockerfile. Then rebuild the image.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Class "ZipArchive" not found in /app/export.php:3'

  - match: 'Call to undefined function {}imagecreate'
    class: module-missing
    title: The PHP extension gd is missing or lacks this image format
    meaning: gd supports only the formats that were enabled when it was compiled.
    fix: >-
      Install libpng-dev and libjpeg-dev, and run `docker-php-ext-configure gd --with-jpeg && docker-php-ext-install gd`
      in the Dockerfile. For WebP, also install libwebp-dev and add --with-webp.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function imagecreatefromjpeg() in /app/thumb.php:3'
        - 'PHP Fatal error:  Uncaught Error: Call to undefined function imagecreatefromwebp() in /app/thumb.php:3'

  - match: 'Unable to load dynamic library ''{name}'''
    class: module-missing
    title: PHP cannot load the extension {name}
    meaning: An ini file enables an extension that is not installed, or whose system library is missing.
    fix: >-
      Install it with docker-php-ext-install and keep its libraries in the final image, or remove its extension= line if
      it is not needed.
    examples:
      match:
        - 'PHP Warning:  PHP Startup: Unable to load dynamic library ''intl'' (tried: /usr/local/lib/php/extensions/intl)'

  - match:
      - 'Failed opening required ''{}vendor/autoload.php'' (include_path='
      - 'vendor/autoload.php): Failed to open stream: No such file or directory'
    class: module-missing
    title: The Composer packages are not installed
    meaning: The vendor folder was never created, or a mount of the project folder hides it.
    fix: Run `composer install` in the Dockerfile. If the project folder is mounted, run it in the container too.
    examples:
      match:
        - 'PHP Fatal error:  Uncaught Error: Failed opening required ''/app/vendor/autoload.php'' (include_path=''.:/usr/local/lib/php'') in /app/index.php:3'

  - match: 'parse_ini_file({path}): Failed to open stream: No such file or directory'
    class: file-missing
    title: A settings file of the PHP application is missing
    meaning: PHP only warns, so the script continues without its settings.
    fix: Create the file that the warning names. If the project has an example of it, such as .env.example, copy that and fill it in.
    examples:
      match:
        - 'PHP Warning:  parse_ini_file(/var/www/html/.env): Failed to open stream: No such file or directory in /var/www/html/db.php on line 10'

  - match: 'Composer detected issues in your platform:'
    class: module-missing
    title: The Composer packages need a different PHP
    meaning: They were installed for a newer PHP version than this image has.
    fix: >-
      Use the PHP version in the message in the FROM line, or set config.platform.php in composer.json to the image's
      version and update the packages.
    examples:
      match:
        - 'PHP Fatal error:  Composer detected issues in your platform: Your Composer dependencies require a PHP version ">= 8.2.0".'

  - match: 'POST Content-Length of {} bytes exceeds the limit of'
    class: limit-reached
    title: An upload exceeds the limit of PHP
    meaning: PHP discards request bodies that are larger than post_max_size.
    fix: Increase post_max_size and upload_max_filesize in an ini file in /usr/local/etc/php/conf.d.
    examples:
      match:
        - 'PHP Warning:  POST Content-Length of 18978294 bytes exceeds the limit of 8388608 bytes in Unknown on line 0'

  - match: 'server reached pm.max_children setting ({}), consider raising it'
    class: limit-reached
    title: All PHP-FPM workers are busy
    meaning: Further requests wait until a worker is free.
    fix: >-
      Increase pm.max_children in the pool configuration as far as memory allows. The slowlog setting shows which
      requests keep workers busy.
    examples:
      match:
        - 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'

  - match: 'FastCGI sent in stderr: "Primary script unknown"'
    class: file-missing
    title: PHP-FPM cannot find the requested script
    meaning: >-
      nginx sends only the script's path, which must exist in the PHP container. Scanners that guess file names cause
      this too.
    fix: >-
      If the request is for one of your pages, mount the code at the same path in both containers, and set
      SCRIPT_FILENAME to $document_root$fastcgi_script_name.
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 7#7: *1 FastCGI sent in stderr: "Primary script unknown" while reading response header from upstream, client: 172.18.0.1, request: "GET / HTTP/1.1"'

  - match:
      - 'The stream or file "{}/storage/logs/laravel{}.log" could not be opened in append mode: Failed to open stream: Permission denied'
      - '/storage/framework/{}Failed to open stream: Permission denied'
      - 'bootstrap/cache directory must be present and writable'
    class: path-not-permitted
    title: Laravel cannot write to its storage folders
    meaning: PHP runs as www-data, but the folders are missing or belong to another user.
    fix: >-
      Run `chown -R www-data:www-data storage bootstrap/cache` in the Dockerfile. For a mounted project, run PHP with
      the user id that owns the files.
    examples:
      match:
        - 'UnexpectedValueException: The stream or file "/var/www/storage/logs/laravel.log" could not be opened in append mode: Failed to open stream: Permission denied'

  - match: 'There are no commands defined in the "{name}" namespace'
    class: module-missing
    title: The console command is not registered
    meaning: The name is misspelled, or its package is not installed or enabled in this environment.
    fix: >-
      Check the name, and that its package is under require in composer.json; packages under require-dev are left out by
      --no-dev.
    examples:
      match:
        - 'ERROR  There are no commands defined in the "horizon" namespace.'

  - match: 'Fatal error: {}Class ''{name}'' not found'
    class: module-missing
    title: PHP cannot find a class
    meaning: The autoloader does not know the class, or its package or extension is not installed.
    fix: >-
      Run `composer install` in the image after the code is copied, and check that the file name has the same case as
      the class. If the class belongs to a PHP extension, install that.
    source: https://github.com/reflexions/docker-laravel/issues/5
    examples:
      match:
        - 'PHP Fatal error:  Class ''Shop\Cart'' not found in /var/www/app.php on line 14'
