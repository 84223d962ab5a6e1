product: joomla
images: [joomla]
repository: https://github.com/joomla-docker/docker-joomla
data:
  - {path: /var/www/html}
rules:
  - match: 'Missing JOOMLA_DB_HOST and MYSQL_PORT_3306_TCP environment variables'
    class: setting-missing
    object: JOOMLA_DB_HOST
    meaning: The database host is not set.
    fix: Set JOOMLA_DB_HOST to the name of the database service.
    source: joomla-docker/docker-joomla docker-entrypoint.sh @562e0feb
  - match: 'Missing required JOOMLA_DB_PASSWORD environment variable'
    class: setting-missing
    object: JOOMLA_DB_PASSWORD
    meaning: The password of the database is missing.
    fix: Set JOOMLA_DB_PASSWORD.
    source: joomla-docker/docker-joomla docker-entrypoint.sh @562e0feb
  - match: 'JOOMLA_ADMIN_PASSWORD must be longer than 12 characters'
    class: setting-invalid
    object: JOOMLA_ADMIN_PASSWORD
    meaning: The initial user's password is too short, so the automatic installation does not run.
    fix: Set a longer JOOMLA_ADMIN_PASSWORD.
    source: joomla-docker/docker-joomla docker-entrypoint.sh @562e0feb
  - match: "Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Printed by every Apache without a ServerName.
