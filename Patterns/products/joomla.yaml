product: joomla
images: [joomla]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
refuses:
  - says: 'Missing JOOMLA_DB_HOST and MYSQL_PORT_3306_TCP environment variables'
    class: setting-missing
    object: JOOMLA_DB_HOST
    means: The database is not named.
    fix: Set JOOMLA_DB_HOST to the name of the database service.
    source: joomla-docker/docker-joomla docker-entrypoint.sh @562e0feb
  - says: 'Missing required JOOMLA_DB_PASSWORD environment variable'
    class: setting-missing
    object: JOOMLA_DB_PASSWORD
    means: The password of the database is missing.
    fix: Set JOOMLA_DB_PASSWORD.
    source: joomla-docker/docker-joomla docker-entrypoint.sh @562e0feb
  - says: 'JOOMLA_ADMIN_PASSWORD must be longer than 12 characters'
    class: setting-invalid
    object: JOOMLA_ADMIN_PASSWORD
    means: The password of the first user is too short, so nothing is installed by itself.
    fix: Set a longer JOOMLA_ADMIN_PASSWORD.
    source: joomla-docker/docker-joomla docker-entrypoint.sh @562e0feb
harmless:
  - says: "Could not reliably determine the server's fully qualified domain name"
    why: Printed by every Apache without a ServerName.
data:
  - {path: /var/www/html}
