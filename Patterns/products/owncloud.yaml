product: owncloud
images: [owncloud/server, owncloud]
repository: https://github.com/owncloud/core
data:
  - {path: /mnt/data, uid: 33}
rules:
  - match: "Database didn't come up in time!"
    class: connection-refused
    object: OWNCLOUD_DB_HOST
    meaning: The database did not respond in time.
    fix: Set OWNCLOUD_DB_HOST to the service name, and check why the database is not up.
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/15-database.sh @30a86dc9
  - match: "Redis didn't come up in time!"
    class: connection-refused
    object: OWNCLOUD_REDIS_HOST
    meaning: Redis did not respond in time.
    fix: Set OWNCLOUD_REDIS_HOST to the service name, or OWNCLOUD_REDIS_ENABLED=false.
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/15-database.sh @30a86dc9
  - match: "Memcached didn't come up in time!"
    class: connection-refused
    object: OWNCLOUD_MEMCACHED_HOST
    meaning: Memcached did not respond in time.
    fix: Set OWNCLOUD_MEMCACHED_HOST to the service name, or turn it off.
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/15-database.sh @30a86dc9
  - class: data-version
    match:
      - 'Downgrading is not supported and is likely to cause unpredictable issues (from {old} to {new})'
      - 'Updates between multiple major versions and downgrades are unsupported.'
    meaning: The data belongs to another version than this image.
    fix: Set the tag of the image to the version that the data has, then upgrade one major version at a time with a backup before each.
    source: owncloud/core lib/base.php @0db82f53
    examples:
      match:
        - |
          owncloud-1  | Downgrading is not supported and is likely to cause unpredictable issues (from 10.15.0.2 to 10.14.0.3)
          owncloud-1 exited with code 1
  - class: path-not-permitted
    match:
      - 'Cannot write into "config" directory'
      - 'Your Data directory is not writable by ownCloud'
    object: '/mnt/data'
    meaning: The user of the web server, www-data, may not write the folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R www-data:root /mnt/data`'
    source: owncloud/core lib/private/legacy/util.php @0db82f53
  - match: "failed to install app '{app}' from the marketplace."
    class: module-missing
    object: OWNCLOUD_APPS_INSTALL
    meaning: The app is not there for this version, or the marketplace cannot be reached.
    fix: 'Take {app} out of OWNCLOUD_APPS_INSTALL. Apps included in the image belong in OWNCLOUD_APPS_ENABLE.'
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/40-apps.sh @30a86dc9
    examples:
      match:
        - |
          owncloud-1  | failed to install app 'calendar' from the marketplace.
          owncloud-1 exited with code 1
  - match: 'Skipping chown as requested...'
    role: noise
    meaning: Expected with the current settings.
