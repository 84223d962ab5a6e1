product: limesurvey
images: [martialblog/limesurvey, acspri/limesurvey]
ready:
  - 'resuming normal operations'
  - 'ready to handle connections'
refuses:
  - says: 'Error: Missing DB_PASSWORD or DB_PASSWORD_FILE'
    class: setting-missing
    object: DB_PASSWORD
    means: The password of the database is missing.
    fix: Set DB_PASSWORD to the one of the database container.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - says: 'Error: Missing ADMIN_PASSWORD or ADMIN_PASSWORD_FILE'
    class: setting-missing
    object: ADMIN_PASSWORD
    means: The password of the first user is missing.
    fix: Set ADMIN_PASSWORD.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - says: 'CDbConnection failed to open the DB connection: {cause}'
    class: connection-refused
    means: The database cannot be used.
    fix: Give the program the kind, the service name, the user and the password of the database container.
    source: yiisoft/yii framework/db/CDbConnection.php
  - says: '{name} and {} are exclusive'
    class: setting-invalid
    object: '{name}'
    means: A value is given twice, as text and as file.
    fix: Keep one of the two.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
harmless:
  - says: 'Check if database already provisioned. Nevermind the Stack trace.'
    why: A trace after it is ordinary at the first start.
  - says: 'Info: Waiting for database connection...'
    why: It tries again each few seconds.
  - says: 'Warning: No encryption keys were provided'
    why: It makes its own; keep the file security.php in a volume.
data:
  - {path: /var/www/html/upload}
