product: moodle
images: [bitnami/moodle, bitnamilegacy/moodle, moodlehq/moodle-php-apache]
ready:
  - 'resuming normal operations'
refuses:
  - says: 'The {name} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: '{name}'
    means: A password is missing.
    fix: 'Set {name}.'
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - says: 'The allowed values for {name} are: {values}'
    class: setting-invalid
    object: '{name}'
    means: The value is not one of the allowed.
    fix: 'Use one of: {values}.'
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - says: 'Could not connect to the database{cause}'
    class: connection-refused
    means: The database does not answer or refuses the login.
    fix: Use the service name of the database as host, with the same user, password and name, and wait for it with a health check.
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - says: 'An invalid port was specified in the environment variable {name}'
    class: setting-invalid
    object: '{name}'
    means: The port is no number or out of range.
    fix: Write a number from 1024 to 65535 without quotes.
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
harmless:
  - says: 'You set the environment variable ALLOW_EMPTY_PASSWORD'
    why: A hint on safety; it runs.
  - says: 'Skipping cron configuration for Moodle because of running as a non-root user'
    why: It runs; start cron.php otherwise.
data:
  - {path: /bitnami/moodle}
  - {path: /bitnami/moodledata}
