product: nextcloud
images: [nextcloud, lscr.io/linuxserver/nextcloud, linuxserver/nextcloud]
repository: https://github.com/nextcloud/server
data:
  - {path: /var/www/html, uid: www-data, note: 'uid: 33 (Debian) or 82 (Alpine)'}
  - {path: /var/www/html/data, written: true}
  - {path: /config, uid: 911, of: linuxserver}
  - {path: /data, uid: 911, of: linuxserver, written: true}
rules:
  - role: ready
    match:
      - 'AH00094: Command line: ''apache2 -D FOREGROUND'''
  - match: "Can't start Nextcloud because the version of the data ({installed}) is higher than the docker image version ({image})"
    class: data-version
    object: '{installed}'
    meaning: The files in the volume were written by a newer Nextcloud than the image.
    fix: Set the image tag to at least the data version shown in the message. Never downgrade without a backup.
    source: nextcloud/docker docker-entrypoint.sh @4de1eed6
    examples:
      match:
        - |
          nextcloud-1  | Can't start Nextcloud because the version of the data (30.0.2.2) is higher than the docker image version (29.0.9.2)
          nextcloud-1 exited with code 1
  - match: "Can't start Nextcloud because upgrading from {installed} to {image} is not supported."
    class: data-version
    object: '{installed}'
    meaning: The image skips at least one major version.
    fix: Set the tag to the next major version, let the upgrade finish, and repeat until you reach the wanted one.
    source: nextcloud/docker docker-entrypoint.sh @4de1eed6
  - match: 'rsync: [receiver] {}: Permission denied (13)'
    class: path-not-permitted
    object: /var/www/html
    meaning: 'The new version cannot be copied: files in the volume belong to another user, or are on a network disk.'
    fix: 'Restore their owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R www-data:www-data /var/www/html` and keep the program on a local disk.'
    source: nextcloud/docker#2207; nextcloud/docker docker-entrypoint.sh @4de1eed6
  - match: 'Another process is initializing Nextcloud. Waiting...'
    class: data-locked
    object: /var/www/html/nextcloud-init-sync.lock
    meaning: A second container on the same volume (often the cron service) waits until the first has copied the files; it is a fault only if it never ends.
    fix: Wait; if no other container works on the volume, restart the stack, and do not keep the volume on a file system without locks.
    source: nextcloud/docker docker-entrypoint.sh @4de1eed6
  - match: 'both {variable} and {variable_file} are set (but are exclusive)'
    class: setting-invalid
    object: '{variable}'
    meaning: A value is given directly and as a secret file.
    fix: Keep one of the two in the environment.
    source: nextcloud/docker docker-entrypoint.sh @4de1eed6
  - match: '==> Failed at executing script "{script}". Exit code:'
    class: start-command-broken
    object: '{script}'
    meaning: One of your hook scripts failed, which aborts start-up.
    fix: Correct the script that is mounted below /docker-entrypoint-hooks.d.
    source: nextcloud/docker docker-entrypoint.sh @4de1eed6
  - match: 'Trusted domain error. "{}" tried to access using "{host}" as host.'
    class: refused-by-policy
    object: '{host}'
    meaning: The name or address in the browser is not in trusted_domains.
    fix: If {host} is a name of your server, add it with occ config:system:set trusted_domains N --value=NAME, where N is an unused index; NEXTCLOUD_TRUSTED_DOMAINS only applies at the installation.
    source: nextcloud/server lib/base.php @005635b13de9
  - match: 'Your data directory is invalid.'
    class: file-missing
    meaning: The marker file is not in the data folder, so another or an empty folder is mounted there.
    fix: Mount the folder that really has the data; create the marker only when you are sure that it is the right folder.
    source: nextcloud/server lib/private/legacy/OC_Util.php @001260223e54
  - match: 'Your data directory is not writable.'
    class: path-not-permitted
    meaning: The web server's user may not write to the data folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R www-data:root /var/www/html/data`'
    source: nextcloud/server lib/private/legacy/OC_Util.php @001260223e54
  - match: 'Your data directory is readable by other people.'
    class: path-not-permitted
    meaning: The folder is accessible to all users and its permissions could not be restricted, as on many network and Windows shares.
    fix: Set mode 0770 on the host, or mount the share with such a mode.
    source: nextcloud/server lib/private/legacy/OC_Util.php @001260223e54
  - match: 'Cannot write into "config" directory.'
    class: path-not-permitted
    object: /var/www/html/config
    meaning: The web server's user may not write the configuration.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R www-data:root /var/www/html/config`'
    source: nextcloud/server lib/private/legacy/OC_Util.php @001260223e54
  - match: 'PHP module {module} not installed.'
    class: module-missing
    object: '{module}'
    meaning: The PHP in this image lacks a module.
    fix: Go back to the official image, or build your image with that module.
    source: nextcloud/server lib/private/legacy/OC_Util.php @001260223e54
  - match: 'is in maintenance mode, no apps are loaded'
    class: data-locked
    object: maintenance
    meaning: Maintenance mode is on, for a backup or since an upgrade that did not finish, so the site is unavailable.
    fix: If a backup or an upgrade is running, wait for it. If an upgrade was interrupted, back up the database, run `docker compose -f {compose-file} exec -u www-data {service} php occ upgrade` and then `docker compose -f {compose-file} exec -u www-data {service} php occ maintenance:mode --off`
    source: nextcloud/server, writeMaintenanceModeInfo of the console; nextcloud/documentation admin_manual/maintenance/manual_upgrade.rst
  - match: 'Console has to be executed with the user that owns the file'
    class: path-not-permitted
    object: config/config.php
    meaning: occ or cron runs as another user than the owner of config.php, usually as root through docker exec.
    fix: Run occ and cron as the user that owns config.php (www-data in the official image). Change the owner of the file only if the lines that follow give 0 as its owner id.
    source: nextcloud/server console.php
  - match: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name"
    role: noise
    meaning: Apache has no ServerName; it still handles requests.
  - match: '/var/www/html/config/{} differs from the latest version of this image at /usr/src/nextcloud/config/'
    role: noise
    meaning: A notice after an upgrade that the image has newer sample settings; compare them when convenient.
  - match: '==> Skipped: the "{}" folder is empty (or does not exist)'
    role: noise
    meaning: No hook scripts are in use.
  - match: 'Next step: Access your instance to finish the web-based installation!'
    role: noise
    meaning: The image waits for the installation in the browser because no admin user was given.
  - match: 'Updates between multiple major versions and downgrades are unsupported'
    class: data-version
    replaces-data: true
    meaning: The code is older than the data, or more than one major version ahead of it.
    fix: >-
      Compare the image with the version in config.php. If the image is older, use the newer one again. If a major
      version was skipped, the update has changed only the program's files, so keep the database and the data. Stop the
      container and copy its volume. Replace version.php in it with /usr/src/nextcloud/version.php of the former image,
      since no older image starts otherwise. Then upgrade one major version at a time, and turn maintenance mode off.
    source: nextcloud/docker docker-entrypoint.sh @4de1eed6; the wording is from the updater of nextcloud/server
    examples:
      match:
        - 'Exception: Updates between multiple major versions and downgrades are unsupported.'
      no-match:
        - 'Exception: Updates between multiple major versions and downgrades are unsupported. Permission denied'
  - match: 'InnoDB refuses to write tables with ROW_FORMAT=COMPRESSED or KEY_BLOCK_SIZE'
    class: setting-invalid
    object: innodb-read-only-compressed
    meaning: The database treats Nextcloud's compressed tables as read-only, which MariaDB 10.6 introduced.
    fix: >-
      Add --innodb-read-only-compressed=OFF to the command of MariaDB. Do not start an older MariaDB on the upgraded
      data.
    source: nextcloud/docker#1492; nextcloud/docker#1540
    examples:
      match:
        - 'OC\DB\Exceptions\DbalException: An exception occurred while executing a query: SQLSTATE[HY000]: General error: 4047 InnoDB refuses to write tables with ROW_FORMAT=COMPRESSED or KEY_BLOCK_SIZE.'
  - match: 'Checksum Type mismatch occurred, expected checksum Type: null, actual checksum Type: crc32'
    class: protocol-mismatch
    object: request_checksum_calculation
    meaning: Since Nextcloud 32, uploads to S3 carry a checksum that this object store does not support.
    fix: >-
      Upgrade the object store to a version that supports these checksums. Until then, Nextcloud 32.0.2 and later can
      omit this integrity check: set request_checksum_calculation and response_checksum_validation to when_required in
      the object store's configuration.
    versions: ">=32"
    source: nextcloud/documentation admin_manual/release_notes/upgrade_to_32.rst @064d5742
    examples:
      match:
        - 'nextcloud-1  | ERROR Checksum Type mismatch occurred, expected checksum Type: null, actual checksum Type: crc32'
