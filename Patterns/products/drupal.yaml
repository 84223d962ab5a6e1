product: drupal
images: [drupal, bitnami/drupal, bitnamilegacy/drupal]
repository: https://github.com/docker-library/drupal
data:
  - {path: /var/www/html/sites}
  - {path: /opt/drupal/web/sites}
  - {path: /opt/drupal/web/sites/default/files, written: true}
rules:
  - match: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: host
    meaning: The database does not answer at that address.
    fix: Use the name of the database service as the host; in the web installer, it is under the advanced options.
    source: php/php-src
    examples:
      match:
        - |
          drupal-1  | PDOException: SQLSTATE[HY000] [2002] Operation timed out
  - match: "Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Printed by every Apache without a ServerName.
