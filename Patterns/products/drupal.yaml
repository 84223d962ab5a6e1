product: drupal
images: [drupal, bitnami/drupal, bitnamilegacy/drupal]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
refuses:
  - says: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: host
    means: The database does not answer at that address.
    fix: Use the name of the database service as host; in the web setup it is below the advanced options.
    source: php/php-src
harmless:
  - says: "Could not reliably determine the server's fully qualified domain name"
    why: Printed by every Apache without a ServerName.
data:
  - {path: /var/www/html/sites}
  - {path: /opt/drupal/web/sites}
