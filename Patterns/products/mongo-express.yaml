product: mongo-express
images: [mongo-express]
repository: https://github.com/mongo-express/mongo-express
rules:
  - match: 'Mongo Express server listening at'
    role: ready
  - match: 'Could not connect to database using connectionString'
    class: connection-refused
    object: ME_CONFIG_MONGODB_URL
    meaning: mongo-express cannot reach MongoDB, or the login is refused; the next line says which.
    fix: Set ME_CONFIG_MONGODB_URL=mongodb://USER:PASSWORD@mongo:27017/ with the name of the database service.
    source: seen in public reports
  - match: 'MongoServerError: Authentication failed'
    class: wrong-credentials
    object: ME_CONFIG_MONGODB_ADMINUSERNAME
    meaning: MongoDB refuses the login.
    fix: Use the same user and password as in the mongo service; a changed password has no effect on a volume that already exists.
    source: seen in public reports
  - match: 'basicAuth credentials are "admin:pass"'
    role: noise
    meaning: 'The web UI uses the default credentials. Change them.'
