product: bookstack
images: [lscr.io/linuxserver/bookstack, linuxserver/bookstack, solidnerd/bookstack]
repository: https://github.com/BookStackApp/BookStack
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'The application key is missing, halting init!'
    class: setting-missing
    object: APP_KEY
    meaning: No key is set, and the container waits forever.
    fix: If it has data, set APP_KEY to the old key, which decrypts stored secrets. For a new installation, make one with the command that the log shows.
    source: linuxserver/docker-bookstack root/etc/s6-overlay/s6-rc.d/init-bookstack-config/run @v26.05.3-ls280
  - match: 'Unsupported cipher or incorrect key length.'
    class: setting-invalid
    object: APP_KEY
    meaning: 'The key has the wrong length, often because its base64: prefix is missing.'
    fix: Copy the whole key.
    source: laravel/framework src/Illuminate/Encryption/Encrypter.php @bd71b45fbb
  - match: 'The MAC is invalid.'
    class: setting-invalid
    object: APP_KEY
    meaning: The key differs from the one that encrypted the data.
    fix: Put back the old APP_KEY.
    source: laravel/framework src/Illuminate/Encryption/Encrypter.php @bd71b45fbb
  - match: "SQLSTATE[HY000] [1045] Access denied for user '{user}'"
    class: wrong-credentials
    object: '{user}'
    meaning: The database refuses the login.
    fix: Use the same password in DB_PASSWORD and in the database service; a changed password has no effect on a database that already exists.
    source: seen in public reports
  - match: 'SQLSTATE[HY000] [2002]'
    class: connection-refused
    object: DB_HOST
    meaning: The database does not answer at that address.
    fix: Set DB_HOST to the name of the database service.
    source: seen in public reports
  - match: 'Waiting for DB to be available'
    role: noise
    meaning: Normal; it continues after 30 seconds at the latest.
  - match: 'Nothing to migrate'
    role: noise
    meaning: Normal.
