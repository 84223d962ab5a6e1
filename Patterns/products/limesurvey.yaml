product: limesurvey
images: [martialblog/limesurvey, acspri/limesurvey]
data:
  - {path: /var/www/html/upload, written: true}
rules:
  - match: 'Error: Missing DB_PASSWORD or DB_PASSWORD_FILE'
    class: setting-missing
    object: DB_PASSWORD
    meaning: The password of the database is missing.
    fix: Set DB_PASSWORD to the one of the database container.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - match: 'Error: Missing ADMIN_PASSWORD or ADMIN_PASSWORD_FILE'
    class: setting-missing
    object: ADMIN_PASSWORD
    meaning: The password of the first user is missing.
    fix: Set ADMIN_PASSWORD.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - match: 'CDbConnection failed to open the DB connection: {cause}'
    class: connection-refused
    meaning: The database cannot be used.
    fix: Give the program the kind, the service name, the user and the password of the database container.
    source: yiisoft/yii framework/db/CDbConnection.php
  - match: '{name} and {} are exclusive'
    class: setting-invalid
    object: '{name}'
    meaning: A value is given twice, as text and as file.
    fix: Keep one of the two.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - match: 'Check if database already provisioned. Nevermind the Stack trace.'
    role: noise
    meaning: A trace after it is ordinary at the first start.
  - match: 'Info: Waiting for database connection...'
    role: noise
    meaning: It tries again each few seconds.
  - match: 'Warning: No encryption keys were provided'
    role: noise
    meaning: It makes its own; keep the file security.php in a volume.
