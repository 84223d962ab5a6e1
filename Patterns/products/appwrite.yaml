product: appwrite
images: [appwrite/appwrite]
repository: https://github.com/appwrite/appwrite
data:
  - {path: /storage/uploads, note: 'uid: 82 or 33'}
rules:
  - match: 'Server started successfully'
    role: ready
  - match: 'Failed to connect to database: {cause}'
    class: connection-refused
    object: _APP_DB_HOST
    meaning: The database did not respond to any connection attempt.
    fix: Check the mariadb (or mongodb) service; the password in .env must match the one stored in its volume.
    source: appwrite/appwrite app/http.php @0cefd06153
    examples:
      match:
        - |
          appwrite-1  | Failed to connect to database: Connection refused
          appwrite-1 exited with code 1
  - match: 'Failed to create database: {cause}'
    class: database-not-prepared
    object: _APP_DB_SCHEMA
    meaning: The schema cannot be created.
    fix: Correct what the rest of the line names; the log of the database service may say more.
    source: appwrite/appwrite app/http.php @0cefd06153
  - match: 'Invalid console database scheme'
    class: setting-invalid
    object: _APP_DB_ADAPTER
    meaning: The type of the database is unknown.
    fix: Use the value from the example configuration.
    source: appwrite/appwrite app/init/registers.php @0cefd06153
    examples:
      match:
        - |
          appwrite-1  | Invalid console database scheme
          appwrite-1 exited with code 1
  - match: 'MongoDB connection failed: {cause}'
    class: connection-refused
    object: _APP_DB_HOST
    meaning: MongoDB does not answer.
    fix: Look at the log of the mongodb service, and check _APP_DB_HOST.
    source: appwrite/appwrite app/init/registers.php @0cefd06153
  - match: 'Pub/sub failed (worker:'
    class: connection-refused
    object: _APP_REDIS_HOST
    meaning: Realtime does not reach Redis.
    fix: Look at the log of the redis service, and check _APP_REDIS_HOST.
    source: appwrite/appwrite app/realtime.php @0cefd06153
  - match: '🔴 Not using a unique secret key for encryption'
    class: setting-missing
    object: _APP_OPENSSL_KEY_V1
    meaning: The doctor command finds the default key.
    fix: Set a key before storing any data; never change it later.
    source: appwrite/appwrite src/Appwrite/Platform/Tasks/Doctor.php @0cefd06153
    examples:
      match:
        - |
          appwrite-1  | 🔴 Not using a unique secret key for encryption
  - match: 'Database not ready ({}). Retrying connection ({}):'
    role: noise
    meaning: Normal while the database starts.
  - match: 'Skip: metadata table already exists'
    role: noise
    meaning: Normal.
