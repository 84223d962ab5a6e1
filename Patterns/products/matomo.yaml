product: matomo
images: [matomo]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
refuses:
  - says: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: MATOMO_DATABASE_HOST
    means: The database does not answer at that address.
    fix: Set MATOMO_DATABASE_HOST to the name of the database service.
    source: php/php-src
harmless:
  - says: "Could not reliably determine the server's fully qualified domain name"
    why: Printed by every Apache without a ServerName.
data:
  - {path: /var/www/html}
