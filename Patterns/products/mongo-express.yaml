product: mongo-express
images: [mongo-express]
ready:
  - 'Mongo Express server listening at'
refuses:
  - says: 'Could not connect to database using connectionString'
    class: connection-refused
    object: ME_CONFIG_MONGODB_URL
    means: It does not reach MongoDB, or the login is refused; the next line says which.
    fix: Set ME_CONFIG_MONGODB_URL=mongodb://USER:PASSWORD@mongo:27017/ with the name of the database service.
    source: seen in public reports
  - says: 'MongoServerError: Authentication failed'
    class: wrong-credentials
    object: ME_CONFIG_MONGODB_ADMINUSERNAME
    means: MongoDB refuses the login.
    fix: Use the same user and password as in the mongo service; a changed password does not reach a volume that already exists.
    source: seen in public reports
harmless:
  - says: 'basicAuth credentials are "admin:pass"'
    why: 'The default login of the page: change it.'
