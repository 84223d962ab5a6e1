product: monica
images: [monica, ghcr.io/monicahq/monica-next]
repository: https://github.com/monicahq/docker
data:
  - {path: /var/www/html/storage, written: true}
rules:
  - match: 'Unable to contact your database'
    class: connection-refused
    object: DB_HOST
    meaning: The database did not answer for half a minute.
    fix: Set DB_HOST to the service name of the database, with the same user and password.
    source: monicahq/docker 4/apache/entrypoint.sh @7ffc7438
  - match: 'MySQL "CREATE DATABASE" Error: {cause}'
    class: wrong-credentials
    object: DB_USERNAME
    meaning: The user has no permission to create the database.
    fix: Give the user in DB_USERNAME the CREATE privilege on the database in DB_DATABASE; the image runs the statement even if the database exists.
    source: monicahq/docker 4/apache/entrypoint.sh @7ffc7438
  - match: 'The only supported ciphers are AES-128-CBC and AES-256-CBC with the correct key lengths.'
    class: setting-invalid
    object: APP_KEY
    meaning: APP_KEY has the wrong length.
    fix: 'Set it to exactly 32 characters, or to base64: followed by 32 random bytes; keep the old key if data already exists.'
    source: laravel/framework src/Illuminate/Encryption/Encrypter.php
  - match: 'Waiting for database to settle...'
    role: noise
    meaning: Printed once, after the database has answered.
