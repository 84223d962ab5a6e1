product: mautic
images: [mautic/mautic]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
refuses:
  - says: 'ENV:{name} is not set.'
    class: setting-missing
    object: '{name}'
    means: A variable that must be given is not.
    fix: 'Set {name} for this service.'
    source: mautic/docker-mautic common/startup/check_environment_variables.sh @d9849f6c
  - says: 'MySQL response contained error: {cause}'
    class: wrong-credentials
    object: MAUTIC_DB_PASSWORD
    means: The database answers with an error.
    fix: Give MAUTIC_DB_HOST, MAUTIC_DB_USER and MAUTIC_DB_PASSWORD the values of the database container.
    source: mautic/docker-mautic common/startup/check_database_connection.sh @d9849f6c
  - says: 'MySQL is not responding after {} attempts. Exiting.'
    class: connection-refused
    object: MAUTIC_DB_HOST
    means: The database did not answer for half a minute.
    fix: Use its service name in MAUTIC_DB_HOST and wait for it with depends_on and a health check.
    source: mautic/docker-mautic common/startup/check_database_connection.sh @d9849f6c
  - says: 'DOCKER_MAUTIC_ROLE was found to be "{value}" which is not one of the valid values'
    class: setting-invalid
    object: DOCKER_MAUTIC_ROLE
    means: The role of the container is not known.
    fix: Use mautic_web, mautic_cron or mautic_worker.
    source: mautic/docker-mautic common/docker-entrypoint.sh @d9849f6c
  - says: 'Waiting for Mautic to be installed, current attempt'
    class: not-ready-yet
    object: local.php
    means: This worker waits until Mautic is installed.
    fix: Finish the installation in the browser, and mount the same config volume in all containers of Mautic.
    source: mautic/docker-mautic common/startup/wait_for_mautic_install.sh @d9849f6c
  - says: 'Error: Permissions for {user} could not be set on {path}.'
    class: path-not-permitted
    object: '{path}'
    means: The folder cannot be given to the web server's user.
    fix: 'Give {path} to {user} on the host, and do not mount it read-only.'
    source: mautic/docker-mautic common/startup/check_volumes_exist_ownership.sh @d9849f6c
  - says: 'Error: {path} does not exist or is not a directory.'
    class: file-missing
    object: '{path}'
    means: A folder that must be there is not.
    fix: 'Mount a volume or folder at {path}.'
    source: mautic/docker-mautic common/startup/check_volumes_exist_ownership.sh @d9849f6c
harmless:
  - says: 'MySQL is not ready yet, waiting...'
    why: It tries again each second.
  - says: 'Mautic is not installed, skipping migrations.'
    why: Ordinary before the installation in the browser.
data:
  - {path: /var/www/html/config}
  - {path: /var/www/html/var/logs}
  - {path: /var/www/html/docroot/media}
