product: owncloud
images: [owncloud/server, owncloud]
data:
  - {path: /mnt/data, uid: 33}
rules:
  - match: "Database didn't come up in time!"
    class: connection-refused
    object: OWNCLOUD_DB_HOST
    meaning: The database did not answer while it waited.
    fix: Set OWNCLOUD_DB_HOST to the service name, and check why the database is not up.
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/15-database.sh @30a86dc9
  - match: "Redis didn't come up in time!"
    class: connection-refused
    object: OWNCLOUD_REDIS_HOST
    meaning: Redis did not answer while it waited.
    fix: Set OWNCLOUD_REDIS_HOST to the service name, or OWNCLOUD_REDIS_ENABLED=false.
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/15-database.sh @30a86dc9
  - match: "Memcached didn't come up in time!"
    class: connection-refused
    object: OWNCLOUD_MEMCACHED_HOST
    meaning: Memcached did not answer while it waited.
    fix: Set OWNCLOUD_MEMCACHED_HOST to the service name, or turn it off.
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/15-database.sh @30a86dc9
  - class: data-version
    match:
      - 'Downgrading is not supported and is likely to cause unpredictable issues (from {old} to {new})'
      - 'Updates between multiple major versions and downgrades are unsupported.'
    meaning: The data belongs to another version than this image.
    fix: Set the tag of the image to the version that the data has, then go up one major version at a time with a backup before each.
    source: owncloud/core lib/base.php @0db82f53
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
    fix: 'Take {app} out of OWNCLOUD_APPS_INSTALL; what the image has belongs in OWNCLOUD_APPS_ENABLE.'
    source: owncloud-docker/base v24.04/overlay/etc/owncloud.d/40-apps.sh @30a86dc9
  - match: 'Skipping chown as requested...'
    role: noise
    meaning: The settings ask for this.
