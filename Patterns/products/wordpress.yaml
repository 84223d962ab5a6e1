product: wordpress
images: [wordpress, bitnami/wordpress]
ready:
  - 'ready to handle connections'
  - 'resuming normal operations'
  - "AH00094: Command line: 'apache2 -D FOREGROUND'"
refuses:
  - says: 'Error establishing a database connection'
    class: connection-refused
    object: WORDPRESS_DB_HOST
    means: WordPress does not reach its database, or the login is refused.
    fix: Set WORDPRESS_DB_HOST to the name of the database service, and the same user and password on both sides.
    source: seen in public reports
  - says: 'Your PHP installation appears to be missing the MySQL extension which is required by WordPress.'
    class: module-missing
    object: mysqli
    means: PHP has no MySQL driver, as in a self-built image from plain php.
    fix: Use the wordpress image or install mysqli in your own.
    source: WordPress/WordPress wp-includes/load.php @001ffe81fbec
  - says: 'Your server is running PHP version {php} but WordPress {wordpress} requires at least {needed}.'
    class: protocol-mismatch
    object: '{php}'
    means: The files in the volume belong to a WordPress that needs a newer PHP than the image has.
    fix: Choose a newer image tag.
    source: WordPress/WordPress wp-includes/load.php @001ffe81fbec
  - says: 'Briefly unavailable for scheduled maintenance. Check back in a minute.'
    class: data-locked
    object: /var/www/html/.maintenance
    means: An update of core or a plugin runs, or was cut off and left its marker.
    fix: 'Wait ten minutes: WordPress ignores an older maintenance mark.'
    source: WordPress/WordPress wp-includes/load.php @001ffe81fbec
  - says: 'mysqli_real_connect(): (HY000/1045): Access denied for user'
    class: wrong-credentials
    object: WORDPRESS_DB_PASSWORD
    means: The database refuses the login.
    fix: Use the same password on both sides; a changed password does not reach a database that already exists.
    source: seen in public reports
  - says: 'mysqli_real_connect(): (HY000/2002)'
    class: connection-refused
    object: WORDPRESS_DB_HOST
    means: The database does not answer at that address.
    fix: Set WORDPRESS_DB_HOST to the name of the database service and wait until it is healthy.
    source: seen in public reports
  - says: 'php_network_getaddresses: getaddrinfo for {host} failed'
    class: name-not-resolved
    object: '{host}'
    means: The database is not found under that name.
    fix: Set WORDPRESS_DB_HOST to the name of the database service on the same network.
    source: seen in public reports
harmless:
  - says: 'is not empty! (copying anyhow)'
    why: Files lie in the web folder but index.php does not; check the mount only if your site is gone.
  - says: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name"
    why: Apache has no ServerName; it serves all the same.
  - says: 'WordPress not found in {} - copying now...'
    why: Normal first start with an empty volume.
  - says: "No 'wp-config.php' found in {}, but 'WORDPRESS_...' variables supplied; copying '{}'"
    why: 'Normal first start: the configuration that reads the variables is put in place.'
  - says: "'{}' exists! (not copying the WordPress version)"
    why: Your own theme or plugin folder is kept.
  - says: 'PHP Deprecated: '
    why: A plugin or theme is old; it works.
  - says: 'PHP Notice: '
    why: A plugin or theme is old; it works.
data:
  - {path: /var/www/html, note: 'uid: 33 (Debian) or 82 (Alpine)'}
