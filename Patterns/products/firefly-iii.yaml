product: firefly-iii
images: [fireflyiii/core]
repository: https://github.com/firefly-iii/firefly-iii
data:
  - {path: /var/www/html/storage/upload, written: true}
rules:
  - match: 'Unsupported cipher or incorrect key length'
    class: setting-invalid
    object: APP_KEY
    meaning: APP_KEY has the wrong length.
    fix: 'If the application has data, restore the old APP_KEY, which decrypts it. For a new installation, set it to exactly 32 characters: `head /dev/urandom | LC_ALL=C tr -dc A-Za-z0-9 | head -c 32`'
    source: laravel/framework
    examples:
      match:
        - |
          firefly-iii-1  | Unsupported cipher or incorrect key length
  - match: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: DB_HOST
    meaning: The database does not answer at that address.
    fix: Set DB_HOST to the name of the database service.
    source: php/php-src
