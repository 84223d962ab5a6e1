product: growthbook
images: [growthbook/growthbook]
repository: https://github.com/growthbook/growthbook
rules:
  - match: 'Back-end is running at http'
    role: ready
  - match: 'Failed to connect to MongoDB after retrying'
    class: connection-refused
    object: MONGODB_URI
    meaning: MongoDB does not answer or refuses the login.
    fix: 'Use its service name in MONGODB_URI, with ?authSource=admin for the root user.'
    source: growthbook/growthbook packages/back-end/src/init/mongo.ts @8f1db445
  - match: 'Missing MONGODB_URI or required alternate environment variables'
    class: setting-missing
    object: MONGODB_URI
    meaning: The address of the database is missing.
    fix: Set MONGODB_URI.
    source: growthbook/growthbook packages/back-end/src/util/secrets.ts @8f1db445
  - match: 'Cannot use JWT_SECRET=dev in production.'
    class: setting-missing
    object: JWT_SECRET
    meaning: The authentication secret is missing.
    fix: Set JWT_SECRET to a long random string.
    source: growthbook/growthbook packages/back-end/src/util/secrets.ts @8f1db445
  - match: 'Cannot use ENCRYPTION_KEY=dev in production.'
    class: setting-missing
    object: ENCRYPTION_KEY
    meaning: The key for the passwords of data sources is missing.
    fix: 'Existing data sources need the old key: restore it, or if it was dev, back up the database and re-enter their passwords after the change. For a new key, set ENCRYPTION_KEY to a long random string and keep it.'
    source: growthbook/growthbook packages/back-end/src/util/secrets.ts @8f1db445
    examples:
      match:
        - |
          growthbook-1  | Cannot use ENCRYPTION_KEY=dev in production.
          growthbook-1 exited with code 1
  - match: 'Local uploads directory "{path}" is not writable'
    class: path-not-permitted
    object: '{path}'
    meaning: Pictures cannot be saved.
    fix: Make uid 1000 the owner of the mounted folder.
    source: growthbook/growthbook packages/back-end/src/init/uploads.ts @8f1db445
    examples:
      match:
        - |
          growthbook-1  | Local uploads directory "/usr/local/src/app/packages/back-end/uploads" is not writable
  - match: 'Failed to connect to MongoDB. Retrying with field remapping'
    role: noise
    meaning: It tries once more with another form of the address.
