product: moodle
images: [bitnami/moodle, bitnamilegacy/moodle, moodlehq/moodle-php-apache]
data:
  - {path: /bitnami/moodle}
  - {path: /bitnami/moodledata}
rules:
  - match: 'The {name} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes'
    class: setting-missing
    object: '{name}'
    meaning: A password is missing.
    fix: 'Set {name}.'
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - match: 'The allowed values for {name} are: {values}'
    class: setting-invalid
    object: '{name}'
    meaning: The value is not one of the allowed values.
    fix: 'Use one of: {values}.'
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - match: 'Could not connect to the database{cause}'
    class: connection-refused
    meaning: The database does not answer or refuses the login.
    fix: Use the service name of the database as host, with the same user, password and name, and wait for it with a health check.
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - match: 'An invalid port was specified in the environment variable {name}'
    class: setting-invalid
    object: '{name}'
    meaning: The port is not a number or is out of range.
    fix: Write a number from 1024 to 65535 without quotes.
    source: bitnami/containers bitnami/moodle libmoodle.sh @1340a2d2
  - match: 'You set the environment variable ALLOW_EMPTY_PASSWORD'
    role: noise
    meaning: A security warning; Moodle still runs.
  - match: 'Skipping cron configuration for Moodle because of running as a non-root user'
    role: noise
    meaning: Moodle still runs, but you need to run cron.php some other way.
