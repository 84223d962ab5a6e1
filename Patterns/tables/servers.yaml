# Servers that the checks of compose files and the causes know, by their images' Dockerfiles and documentation.
# `Product.swift` in the module StackModel describes the keys. The images of a server stand in its
# product's file. Where several rows fit, the first one wins.
- kind: postgres
  title: PostgreSQL
  database: true
  logins:
    accounts:
      - {user: [POSTGRES_USER, POSTGRESQL_USERNAME], name: postgres, password: [POSTGRES_PASSWORD, POSTGRESQL_PASSWORD]}
    database: [POSTGRES_DB, POSTGRESQL_DATABASE, POSTGRES_USER]
    own-databases: [postgres, template1]
    open-when: [POSTGRES_HOST_AUTH_METHOD=trust]
  ports: [5432]
  schemes: [postgres, postgresql, postgis, pgsql, psql]
  hints: [PG, PGSQL, POSTGRES, POSTGRESQL, POSTGRESDB, PSQL]
  capabilities: [CHOWN, SETGID, SETUID, DAC_OVERRIDE, FOWNER]
  lacks: [curl, wget]
  programs: [postgres]
  family: postgres
  log-marks: ['] LOG:', '] FATAL:', '] ERROR:', '] PANIC:', '] HINT:', '] WARNING:']
- kind: mysql
  title: MySQL
  database: true
  logins:
    accounts:
      - {user: [MARIADB_USER, MYSQL_USER], password: [MARIADB_PASSWORD, MYSQL_PASSWORD]}
      - {name: root, password: [MARIADB_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD]}
    database: [MARIADB_DATABASE, MYSQL_DATABASE]
    own-databases: [mysql, information_schema]
  ports: [3306]
  schemes: [mysql, mysql2]
  hints: [MYSQL]
  capabilities: [CHOWN, SETGID, SETUID]
  programs: [mysqld, mariadbd]
  family: mariadb
- kind: mysql
  title: MariaDB
  database: true
  logins:
    accounts:
      - {user: [MARIADB_USER, MYSQL_USER], password: [MARIADB_PASSWORD, MYSQL_PASSWORD]}
      - {name: root, password: [MARIADB_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD]}
    database: [MARIADB_DATABASE, MYSQL_DATABASE]
    own-databases: [mysql, information_schema]
  products: [mariadb]
  ports: [3306]
  schemes: [mariadb]
  hints: [MARIADB]
  capabilities: [CHOWN, SETGID, SETUID]
  lacks: [curl, wget]
  programs: [mysqld, mariadbd]
  family: mariadb
  log-marks: ['[Note]', '[ERROR]', '[Warning]', '[System]', '[Entrypoint]']
- kind: mongodb
  title: MongoDB
  database: true
  logins:
    accounts:
      - {user: [MONGO_INITDB_ROOT_USERNAME], password: [MONGO_INITDB_ROOT_PASSWORD]}
  products: [mongo]
  ports: [27017]
  schemes: [mongodb]
  hints: [MONGO, MONGODB]
  capabilities: [CHOWN, SETGID, SETUID]
  lacks: [curl, wget]
  programs: [mongod]
  family: mongodb
- kind: mssql
  title: SQL Server
  database: true
  products: [sqlserver]
  ports: [1433]
  schemes: [sqlserver, mssql]
  hints: [MSSQL]
- kind: clickhouse
  title: ClickHouse
  ports: [8123, 9000, 9009]
  schemes: [clickhouse]
  hints: [CLICKHOUSE]
- kind: cassandra
  title: Cassandra
  ports: [9042, 7000, 7001, 7199]
  hints: [CASSANDRA]
  capabilities: [CHOWN, SETGID, SETUID]
- kind: neo4j
  title: Neo4j
  ports: [7687, 7474, 7473]
  schemes: [neo4j, bolt]
  hints: [NEO4J]
- kind: influxdb
  title: InfluxDB
  ports: [8086, 8088]
  hints: [INFLUX, INFLUXDB]
- kind: couchdb
  title: CouchDB
  ports: [5984, 4369, 9100]
  hints: [COUCHDB]
- kind: redis
  title: Redis
  logins:
    accounts:
      - {name: default, password: [--requirepass, requirepass], packaged-password: [REDIS_PASSWORD, VALKEY_PASSWORD]}
  products: [redis, valkey]
  ports: [6379]
  schemes: [redis, rediss, valkey]
  hints: [REDIS, VALKEY]
  capabilities: [SETGID, SETUID]
  lacks: [curl, wget]
  programs: [redis-server, redis-stack-server, valkey-server]
  family: redis
  log-marks: [':M ', ':C ', ':S ', ':X ', '# Fatal', '*** FATAL']
- kind: memcached
  title: Memcached
  ports: [11211]
  hints: [MEMCACHED, MEMCACHE]
  lacks: [curl, wget]
  user: memcache
  programs: [memcached]
- kind: elasticsearch
  title: Elasticsearch
  ports: [9200, 9300]
  hints: [ELASTICSEARCH, ELASTIC, ES]
  user: elasticsearch
  family: elasticsearch
- kind: opensearch
  title: OpenSearch
  ports: [9200, 9300, 9600]
  hints: [OPENSEARCH]
  user: opensearch
  family: elasticsearch
- kind: etcd
  title: etcd
  ports: [2379, 2380]
  hints: [ETCD]
  programs: [etcd]
  family: etcd
- kind: minio
  title: MinIO
  logins:
    accounts:
      - {user: [MINIO_ROOT_USER, MINIO_ACCESS_KEY], password: [MINIO_ROOT_PASSWORD, MINIO_SECRET_KEY]}
    other-users: true
  ports: [9000, 9001]
  hints: [MINIO, S3, AWS]
- kind: qdrant
  title: Qdrant
  ports: [6333, 6334]
  hints: [QDRANT]
  lacks: [curl, wget]
- kind: weaviate
  title: Weaviate
  ports: [8080, 50051]
  hints: [WEAVIATE]
  lacks: [curl, bash]
  family: weaviate
- kind: rabbitmq
  title: RabbitMQ
  logins:
    accounts:
      - {user: [RABBITMQ_DEFAULT_USER, default_user], password: [RABBITMQ_DEFAULT_PASS, default_pass]}
  ports: [5672, 5671, 15672, 15671, 15692, 25672, 4369, 1883, 61613]
  schemes: [amqp, amqps, pyamqp]
  hints: [RABBITMQ, RABBIT, AMQP]
  capabilities: [CHOWN, SETGID, SETUID]
  lacks: [curl, wget]
  programs: [rabbitmq-server]
  family: rabbitmq
  log-marks: ['] <0.', BOOT FAILED]
- kind: kafka
  title: Kafka
  ports: [9092]
  schemes: [kafka]
  hints: [KAFKA]
  user: appuser
  family: kafka
- kind: zookeeper
  title: ZooKeeper
  ports: [2181, 2888, 3888, 8080]
  hints: [ZOOKEEPER, ZK]
- kind: nats
  title: NATS
  ports: [4222, 6222, 8222]
  schemes: [nats]
  hints: [NATS]
  lacks: [curl, wget]
- kind: mosquitto
  title: Mosquitto
  reads: [/mosquitto/config/mosquitto.conf]
  ports: [1883]
  schemes: [mqtt]
  hints: [MQTT, MOSQUITTO]
  lacks: [curl]
  family: mosquitto
- kind: nginx
  title: nginx
  reads: [/etc/nginx/nginx.conf, /etc/nginx/conf.d/default.conf]
  ports: [80]
  capabilities: [CHOWN, SETGID, SETUID]
  programs: [nginx, nginx-debug]
  family: nginx
- kind: httpd
  title: Apache httpd
  reads: [/usr/local/apache2/conf/httpd.conf]
  ports: [80]
  capabilities: [SETGID, SETUID]
  lacks: [curl, wget]
- kind: haproxy
  title: HAProxy
  reads: [/usr/local/etc/haproxy/haproxy.cfg]
  lacks: [curl, wget]
  user: haproxy
  family: haproxy
- kind: traefik
  title: Traefik
  lacks: [curl]
- kind: prometheus
  title: Prometheus
  reads: [/etc/prometheus/prometheus.yml]
  ports: [9090]
  hints: [PROMETHEUS]
  lacks: [curl]
  user: nobody
  family: prometheus
- kind: grafana
  title: Grafana
  ports: [3000]
  user: '472'
- kind: loki
  title: Loki
  ports: [3100, 9096]
  lacks: [curl]
  user: '10001'
- kind: keycloak
  title: Keycloak
  ports: [8080, 8443, 9000]
  hints: [KEYCLOAK]
  lacks: [curl, wget]
  user: '1000'
- kind: ollama
  title: Ollama
  ports: [11434]
  hints: [OLLAMA]
  lacks: [curl, wget]
