# Composer and PHP extensions.
rules:
  - match:
      - 'ext-{name:host} {}it is missing from your system'
      - 'the requested PHP extension {name:host} is missing from your system'
    class: module-missing
    title: The PHP extension {name} is missing
    meaning: A package requires an extension that this image does not have.
    fix: Install PHP's extension {name} before this step, with `docker-php-ext-install {name}` or pecl in the official image.
    examples:
      match:
        - '- shop/app 1.0 requires ext-intl * -> it is missing from your system.'

  - match: 'your php version ({}) does not satisfy that requirement'
    class: module-missing
    title: The packages need another PHP version
    meaning: The image that runs Composer has another PHP version than the one that the dependencies were locked for.
    fix: Change the tag after FROM to the required PHP version, and run Composer in that image.
    examples:
      match:
        - '- Root composer.json requires php ^8.2 but your php version (8.1.2) does not satisfy that requirement.'

  - match:
      - 'zip extension and unzip{} command{} are both missing'
      - 'git was not found in your PATH, skipping source download'
    class: module-missing
    title: Composer cannot unpack packages
    meaning: The official PHP images have neither unzip nor Git.
    fix: Install unzip and git before `composer install`.
    examples:
      match:
        - 'The zip extension and unzip/7z commands are both missing, skipping.'

  - match:
      - ': composer: not found'
      - 'composer: command not found'
    class: start-command-broken
    title: The image has no Composer
    meaning: The official PHP images do not include Composer.
    fix: Add `COPY --from=composer:2 /usr/bin/composer /usr/bin/composer` to the Dockerfile.
    examples:
      match:
        - '/bin/sh: 1: composer: not found'

  - match: 'Composer could not find a composer.json file'
    class: file-missing
    title: The working directory has no composer.json
    meaning: Composer runs before the file is copied, or in another folder.
    fix: COPY composer.json and composer.lock into the WORKDIR before this step.
    examples:
      match:
        - 'Composer could not find a composer.json file in /var/www/html'

  - match: 'Required package "{name}" is not present in the lock file'
    class: setting-invalid
    title: composer.lock does not match composer.json
    meaning: The dependencies were edited after the lock file was written.
    fix: Run `composer update {name}` in the project, which keeps the other versions, and build again.
    examples:
      match:
        - '- Required package "monolog/monolog" is not present in the lock file.'

  - match: 'Could not open input file: artisan'
    class: file-missing
    title: The working directory has no artisan
    meaning: The application is not yet copied when Composer runs its scripts, or the command runs in another folder.
    fix: >-
      In a build, use `composer install --no-scripts`, and run `composer dump-autoload` after you COPY the application. In a
      container, check the working directory and its mount.
    examples:
      match:
        - 'Could not open input file: artisan'

  - match: 'error: /usr/src/php/ext/{name} does not exist'
    class: module-missing
    title: PHP does not bundle the extension {name}
    meaning: docker-php-ext-install builds only the extensions in PHP's own sources.
    fix: >-
      Use a name that the message lists, such as mysqli or pdo_mysql. If {name} is a package of PECL instead, run `pecl
      install {name} && docker-php-ext-enable {name}`.
    examples:
      match:
        - 'error: /usr/src/php/ext/redis does not exist'

  - match:
      - '/usr/src/php/ext/{name:host}/{}: fatal error: ext/{}: No such file'
      - "No rule to make target '/usr/src/php/ext/{name:host}/"
    class: module-missing
    title: The PHP extension {name} cannot be compiled separately
    meaning: It needs other parts of PHP's sources. The official images already include most such extensions.
    fix: >-
      If `php -m` in the base image lists {name}, remove it from docker-php-ext-install. Otherwise pin the last PHP version
      that built.
    examples:
      match:
        - '/usr/src/php/ext/xmlreader/php_xmlreader.c:32:10: fatal error: ext/dom/dom_ce.h: No such file or directory'

  - match: 'configure: error: unrecognized options: --with-{}-dir'
    class: setting-invalid
    title: The options for the GD extension have changed
    meaning: PHP 7.4 renamed these options.
    fix: Use `docker-php-ext-configure gd --with-freetype --with-jpeg`.
    examples:
      match:
        - 'configure: error: unrecognized options: --with-freetype-dir'

  - match: 'Cannot find autoconf. Please check your autoconf installation'
    class: module-missing
    title: PECL lacks its build tools
    meaning: The Alpine variants of the PHP image have no compiler.
    fix: Run `apk add --no-cache $PHPIZE_DEPS` before `pecl install`.
    examples:
      match:
        - 'Cannot find autoconf. Please check your autoconf installation and the'
