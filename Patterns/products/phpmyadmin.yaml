product: phpmyadmin
images: [phpmyadmin, phpmyadmin/phpmyadmin]
repository: https://github.com/phpmyadmin/phpmyadmin
rules:
  - match: 'mysqli::real_connect(): (HY000/2002)'
    class: connection-refused
    object: PMA_HOST
    meaning: The database does not answer at that address.
    fix: Set PMA_HOST to the name of the database service on the same network.
    source: seen in public reports
  - match: 'mysqli::real_connect(): (HY000/1045)'
    class: wrong-credentials
    object: PMA_USER
    meaning: The database refuses the login.
    fix: Log in with the user and password of the database; a changed MYSQL_ROOT_PASSWORD has no effect on a database that already exists.
    source: seen in public reports
  - match: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Printed by every Apache without a ServerName.
