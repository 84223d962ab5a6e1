product: librenms
images: [librenms/librenms]
repository: https://github.com/librenms/docker
data:
  - {path: /data, note: 'PUID'}
rules:
  - match: 'ERROR: Failed to connect to database on {host}'
    class: connection-refused
    object: '{host}'
    meaning: The database did not answer in time.
    fix: Set DB_HOST to its service name, give the same user and password, and raise DB_TIMEOUT for a slow first start.
    source: librenms/docker rootfs/etc/cont-init.d/04-svc-main.sh @548aab2c
  - match: 'ERROR: DB_HOST must be defined'
    class: setting-missing
    object: DB_HOST
    meaning: The address of the database is missing.
    fix: Set DB_HOST to the service name of the database.
    source: librenms/docker rootfs/etc/cont-init.d/03-config.sh @548aab2c
  - match: 'ERROR: Either DB_PASSWORD or DB_PASSWORD_FILE must be defined'
    class: setting-missing
    object: DB_PASSWORD
    meaning: The password of the database is missing.
    fix: Set DB_PASSWORD in all containers of LibreNMS.
    source: librenms/docker rootfs/etc/cont-init.d/03-config.sh @548aab2c
  - match: 'ERROR: REDIS_HOST or REDIS_SENTINEL must be defined'
    class: setting-missing
    object: REDIS_HOST
    meaning: The dispatcher needs Redis.
    fix: Add a redis service and set REDIS_HOST to its name.
    source: librenms/docker rootfs/etc/cont-init.d/05-svc-dispatcher.sh @548aab2c
  - match: 'ERROR: /data/.env file does not exist. Please run the main container first'
    class: not-ready-yet
    object: /data/.env
    meaning: The dispatcher started before the main container had written its settings.
    fix: Let it depend on the main container and mount the same /data in both.
    source: librenms/docker rootfs/etc/cont-init.d/05-svc-dispatcher.sh @548aab2c
  - match: 'ERROR: Table {table} does not exist on {host}'
    class: not-ready-yet
    object: '{table}'
    meaning: The main container has not created the tables yet.
    fix: Start the main container first; the dispatcher then works after a restart.
    source: librenms/docker rootfs/etc/cont-init.d/05-svc-dispatcher.sh @548aab2c
