product: wordpress
images: [wordpress, bitnami/wordpress]
repository: https://github.com/docker-library/wordpress
data:
  - {path: /var/www/html, uid: www-data, note: 'uid: 33 (Debian) or 82 (Alpine)'}
  - {path: /var/www/html/wp-content/uploads, uid: www-data, written: true}
rules:
  - role: ready
    match:
      - "AH00094: Command line: 'apache2 -D FOREGROUND'"
  - match: 'Error establishing a database connection'
    class: connection-refused
    object: WORDPRESS_DB_HOST
    meaning: WordPress cannot reach its database, or the login is rejected.
    fix: Set WORDPRESS_DB_HOST to the name of the database service, and the same user and password on both sides.
    source: seen in public reports
  - match: 'Your PHP installation appears to be missing the MySQL extension which is required by WordPress.'
    class: module-missing
    object: mysqli
    meaning: PHP has no MySQL driver, for example in a custom image based on the plain php image.
    fix: Use the wordpress image or install mysqli in your own.
    source: WordPress/WordPress wp-includes/load.php @001ffe81fbec
  - match: 'Your server is running PHP version {php} but WordPress {wordpress} requires at least {needed}.'
    class: protocol-mismatch
    object: '{php}'
    meaning: The files in the volume belong to a WordPress that needs a newer PHP than the image has.
    fix: Choose a newer image tag.
    source: WordPress/WordPress wp-includes/load.php @001ffe81fbec
  - match: 'Briefly unavailable for scheduled maintenance. Check back in a minute.'
    class: data-locked
    object: /var/www/html/.maintenance
    meaning: A core or plugin update is running, or was interrupted and left its maintenance marker behind.
    fix: 'Wait ten minutes: WordPress ignores a maintenance marker older than that.'
    source: WordPress/WordPress wp-includes/load.php @001ffe81fbec
    examples:
      match:
        - |
          wordpress-1  | Briefly unavailable for scheduled maintenance. Check back in a minute.
  - match: 'mysqli_real_connect(): (HY000/1045): Access denied for user'
    class: wrong-credentials
    object: WORDPRESS_DB_PASSWORD
    meaning: The database refuses the login.
    fix: Use the same password on both sides; a changed password has no effect on a database that already exists.
    source: seen in public reports
  - match: 'mysqli_real_connect(): (HY000/2002)'
    class: connection-refused
    object: WORDPRESS_DB_HOST
    meaning: The database does not answer at that address.
    fix: Set WORDPRESS_DB_HOST to the name of the database service and wait until it is healthy.
    source: seen in public reports
  - match: 'php_network_getaddresses: getaddrinfo for {host} failed'
    class: name-not-resolved
    object: '{host}'
    meaning: The database hostname cannot be resolved.
    fix: Set WORDPRESS_DB_HOST to the name of the database service on the same network.
    source: seen in public reports
  - match: 'is not empty! (copying anyhow)'
    role: noise
    meaning: The web folder has files but no index.php; check the mount only if your site is gone.
  - match: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Apache has no ServerName, but it still handles requests.
  - match: 'WordPress not found in {} - copying now...'
    role: noise
    meaning: Normal first start with an empty volume.
  - match: "No 'wp-config.php' found in {}, but 'WORDPRESS_...' variables supplied; copying '{}'"
    role: noise
    meaning: 'Normal first start: the configuration that reads the variables is put in place.'
  - match: "'{}' exists! (not copying the WordPress version)"
    role: noise
    meaning: Your own theme or plugin folder is kept.
  - match: 'PHP Deprecated: '
    role: noise
    meaning: A plugin or theme is outdated but still works.
  - match: 'PHP Notice: '
    role: noise
    meaning: A plugin or theme is outdated but still works.
