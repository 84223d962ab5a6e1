# What a new env file tells the clients of a server; `kind` is that of servers.yaml.
#
# scheme: of its URL. login: a URL needs one. database: the one that a server without any setting has.
# words: those of variables that mean it, besides its hints. django: the value of ENGINE.
# drivers: the first entry whose packages the client all installs gives the scheme instead.
- {kind: postgres, scheme: postgresql, login: true, database: postgres, django: django.db.backends.postgresql,
  drivers: [{packages: [psycopg2], scheme: postgresql},
    {packages: [sqlalchemy, asyncpg], scheme: postgresql+asyncpg},
    {packages: [sqlalchemy, psycopg], scheme: postgresql+psycopg}]}
- {kind: mysql, scheme: mysql, login: true, django: django.db.backends.mysql,
  drivers: [{packages: [mysqlclient], scheme: mysql},
    {packages: [sqlalchemy, aiomysql], scheme: mysql+aiomysql},
    {packages: [sqlalchemy, pymysql], scheme: mysql+pymysql},
    {packages: [sqlalchemy, mysql, connector], scheme: mysql+mysqlconnector}]}
- {kind: mongodb, scheme: mongodb}
- {kind: redis, scheme: redis, database: '0', words: [CACHE, BROKER]}
- {kind: rabbitmq, scheme: amqp, words: [BROKER]}
- {kind: memcached, words: [CACHE]}
