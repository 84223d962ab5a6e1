product: limesurvey
images: [martialblog/limesurvey, acspri/limesurvey]
data:
  - {path: /var/www/html/upload, written: true}
rules:
  - match: 'Error: Missing DB_PASSWORD or DB_PASSWORD_FILE'
    class: setting-missing
    object: DB_PASSWORD
    meaning: The password of the database is missing.
    fix: Set DB_PASSWORD to the password that the database container uses.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
    examples:
      match:
        - |
          limesurvey-1  | Error: Missing DB_PASSWORD or DB_PASSWORD_FILE
          limesurvey-1 exited with code 1
  - match: 'Error: Missing ADMIN_PASSWORD or ADMIN_PASSWORD_FILE'
    class: setting-missing
    object: ADMIN_PASSWORD
    meaning: The password of the first user is missing.
    fix: Set ADMIN_PASSWORD.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - match: 'CDbConnection failed to open the DB connection: {cause}'
    class: connection-refused
    meaning: The database cannot be used.
    fix: Configure the application with the type, service name, user and password of the database container.
    source: yiisoft/yii framework/db/CDbConnection.php
    examples:
      match:
        - |
          limesurvey-1  | CDbConnection failed to open the DB connection: SQLSTATE[HY000] [2002] Operation timed out
  - match: '{name} and {} are exclusive'
    class: setting-invalid
    object: '{name}'
    meaning: A value is set twice, both directly and as a file.
    fix: Keep one of the two.
    source: martialblog/docker-limesurvey 6.0/apache/entrypoint.sh @6e85fcaa
  - match: 'Check if database already provisioned. Nevermind the Stack trace.'
    role: noise
    meaning: A stack trace after this line is normal on the first start.
  - match: 'Info: Waiting for database connection...'
    role: noise
    meaning: It retries every few seconds.
  - match: 'Warning: No encryption keys were provided'
    role: noise
    meaning: It generates its own keys; keep the file security.php in a volume.
