product: matomo
images: [matomo]
repository: https://github.com/matomo-org/matomo
data:
  - {path: /var/www/html}
rules:
  - match: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: MATOMO_DATABASE_HOST
    meaning: The database does not answer at that address.
    fix: Set MATOMO_DATABASE_HOST to the name of the database service.
    source: php/php-src
  - match: "Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Printed by every Apache without a ServerName.
