product: mautic
images: [mautic/mautic]
repository: https://github.com/mautic/docker-mautic
data:
  - {path: /var/www/html/config}
  - {path: /var/www/html/var/logs}
  - {path: /var/www/html/docroot/media}
rules:
  - match: 'ENV:{name} is not set.'
    class: setting-missing
    object: '{name}'
    meaning: A required variable is not set.
    fix: 'Set {name} for this service.'
    source: mautic/docker-mautic common/startup/check_environment_variables.sh @d9849f6c
  - match: 'MySQL response contained error: {cause}'
    class: wrong-credentials
    object: MAUTIC_DB_PASSWORD
    meaning: The database answers with an error.
    fix: Give MAUTIC_DB_HOST, MAUTIC_DB_USER and MAUTIC_DB_PASSWORD the values of the database container.
    source: mautic/docker-mautic common/startup/check_database_connection.sh @d9849f6c
  - match: 'MySQL is not responding after {} attempts. Exiting.'
    class: connection-refused
    object: MAUTIC_DB_HOST
    meaning: The database did not answer for half a minute.
    fix: Use its service name in MAUTIC_DB_HOST and wait for it with depends_on and a health check.
    source: mautic/docker-mautic common/startup/check_database_connection.sh @d9849f6c
  - match: 'DOCKER_MAUTIC_ROLE was found to be "{value}" which is not one of the valid values'
    class: setting-invalid
    object: DOCKER_MAUTIC_ROLE
    meaning: The role of the container is not known.
    fix: Use mautic_web, mautic_cron or mautic_worker.
    source: mautic/docker-mautic common/docker-entrypoint.sh @d9849f6c
  - match: 'Waiting for Mautic to be installed, current attempt'
    class: not-ready-yet
    object: local.php
    meaning: This worker waits until Mautic is installed.
    fix: Finish the installation in the browser, and mount the same config volume in all containers of Mautic.
    source: mautic/docker-mautic common/startup/wait_for_mautic_install.sh @d9849f6c
  - match: 'Error: Permissions for {user} could not be set on {path}.'
    class: path-not-permitted
    object: '{path}'
    meaning: The folder's owner cannot be changed to the web server's user.
    fix: 'Make the container''s user {user} the owner of the folder that is mounted at {path}, and do not mount it read-only.'
    source: mautic/docker-mautic common/startup/check_volumes_exist_ownership.sh @d9849f6c
    examples:
      match:
        - |
          mautic-1  | Error: Permissions for www-data could not be set on /var/www/html/config.
          mautic-1 exited with code 1
  - match: 'Error: {path} does not exist or is not a directory.'
    class: file-missing
    object: '{path}'
    meaning: A required folder is missing.
    fix: 'Mount a volume or folder at {path}.'
    source: mautic/docker-mautic common/startup/check_volumes_exist_ownership.sh @d9849f6c
  - match: 'MySQL is not ready yet, waiting...'
    role: noise
    meaning: It tries again each second.
  - match: 'Mautic is not installed, skipping migrations.'
    role: noise
    meaning: Normal before the installation in the browser.
