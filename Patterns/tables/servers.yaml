# Servers that the checks of compose files and the causes know, by their images' Dockerfiles and documentation.
# `Product.swift` in the module StackModel describes the keys. Where several rows fit, the first one wins.
- kind: postgres
  title: PostgreSQL
  database: true
  logins:
    accounts:
      - {user: [POSTGRES_USER, POSTGRESQL_USERNAME], name: postgres, password: [POSTGRES_PASSWORD, POSTGRESQL_PASSWORD]}
    database: [POSTGRES_DB, POSTGRESQL_DATABASE, POSTGRES_USER]
    own-databases: [postgres, template1]
    open-when: [POSTGRES_HOST_AUTH_METHOD=trust]
  images: [postgres, postgresql, postgis, pgvector, timescaledb]
  ports: [5432]
  schemes: [postgres, postgresql, postgis, pgsql, psql]
  hints: [PG, PGSQL, POSTGRES, POSTGRESQL, POSTGRESDB, PSQL]
  capabilities: [CHOWN, SETGID, SETUID, DAC_OVERRIDE, FOWNER]
  lacks: [curl, wget]
  programs: [postgres]
  family: postgres
  name-parts: [postgres, postgis, timescale, pgvector]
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
  images: [mysql, mysql-server, percona]
  ports: [3306]
  schemes: [mysql, mysql2]
  hints: [MYSQL]
  capabilities: [CHOWN, SETGID, SETUID]
  programs: [mysqld, mariadbd]
  family: mariadb
  name-parts: [mysql, percona]
- kind: mysql
  title: MariaDB
  database: true
  logins:
    accounts:
      - {user: [MARIADB_USER, MYSQL_USER], password: [MARIADB_PASSWORD, MYSQL_PASSWORD]}
      - {name: root, password: [MARIADB_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD]}
    database: [MARIADB_DATABASE, MYSQL_DATABASE]
    own-databases: [mysql, information_schema]
  images: [mariadb]
  ports: [3306]
  schemes: [mariadb]
  hints: [MARIADB]
  capabilities: [CHOWN, SETGID, SETUID]
  lacks: [curl, wget]
  programs: [mysqld, mariadbd]
  family: mariadb
  name-parts: [mariadb]
  log-marks: ['[Note]', '[ERROR]', '[Warning]', '[System]', '[Entrypoint]']
- kind: mongodb
  title: MongoDB
  database: true
  logins:
    accounts:
      - {user: [MONGO_INITDB_ROOT_USERNAME], password: [MONGO_INITDB_ROOT_PASSWORD]}
  images: [mongo, mongodb]
  ports: [27017]
  schemes: [mongodb]
  hints: [MONGO, MONGODB]
  capabilities: [CHOWN, SETGID, SETUID]
  lacks: [curl, wget]
  programs: [mongod]
  family: mongodb
  name-parts: [mongo]
- kind: mssql
  title: SQL Server
  database: true
  images: [azure-sql-edge]
  ports: [1433]
  schemes: [sqlserver, mssql]
  hints: [MSSQL]
- kind: clickhouse
  title: ClickHouse
  images: [clickhouse-server, clickhouse]
  ports: [8123, 9000, 9009]
  schemes: [clickhouse]
  hints: [CLICKHOUSE]
- kind: cassandra
  title: Cassandra
  images: [cassandra]
  ports: [9042, 7000, 7001, 7199]
  hints: [CASSANDRA]
  capabilities: [CHOWN, SETGID, SETUID]
- kind: neo4j
  title: Neo4j
  images: [neo4j]
  ports: [7687, 7474, 7473]
  schemes: [neo4j, bolt]
  hints: [NEO4J]
- kind: influxdb
  title: InfluxDB
  images: [influxdb]
  ports: [8086, 8088]
  hints: [INFLUX, INFLUXDB]
- kind: couchdb
  title: CouchDB
  images: [couchdb]
  ports: [5984, 4369, 9100]
  hints: [COUCHDB]
- kind: redis
  title: Redis
  logins:
    accounts:
      - {name: default, password: [--requirepass, requirepass], packaged-password: [REDIS_PASSWORD, VALKEY_PASSWORD]}
  images: [redis, valkey, redis-stack-server]
  ports: [6379]
  schemes: [redis, rediss, valkey]
  hints: [REDIS, VALKEY]
  capabilities: [SETGID, SETUID]
  lacks: [curl, wget]
  programs: [redis-server, redis-stack-server, valkey-server]
  family: redis
  name-parts: [redis, valkey]
  log-marks: [':M ', ':C ', ':S ', ':X ', '# Fatal', '*** FATAL']
- kind: memcached
  title: Memcached
  images: [memcached]
  ports: [11211]
  hints: [MEMCACHED, MEMCACHE]
  lacks: [curl, wget]
  user: memcache
  programs: [memcached]
- kind: elasticsearch
  title: Elasticsearch
  images: [elasticsearch]
  ports: [9200, 9300]
  hints: [ELASTICSEARCH, ELASTIC, ES]
  user: elasticsearch
  family: elasticsearch
  name-parts: [elasticsearch]
- kind: opensearch
  title: OpenSearch
  images: [opensearch]
  ports: [9200, 9300, 9600]
  hints: [OPENSEARCH]
  user: opensearch
  family: elasticsearch
  name-parts: [opensearch]
- kind: etcd
  title: etcd
  images: [etcd]
  ports: [2379, 2380]
  hints: [ETCD]
  programs: [etcd]
  family: etcd
  name-parts: [etcd]
- kind: minio
  title: MinIO
  logins:
    accounts:
      - {user: [MINIO_ROOT_USER, MINIO_ACCESS_KEY], password: [MINIO_ROOT_PASSWORD, MINIO_SECRET_KEY]}
    other-users: true
  images: [minio]
  ports: [9000, 9001]
  hints: [MINIO, S3, AWS]
- kind: qdrant
  title: Qdrant
  images: [qdrant]
  ports: [6333, 6334]
  hints: [QDRANT]
  lacks: [curl, wget]
- kind: weaviate
  title: Weaviate
  images: [weaviate]
  ports: [8080, 50051]
  hints: [WEAVIATE]
  lacks: [curl, bash]
  family: weaviate
  name-parts: [weaviate]
- kind: rabbitmq
  title: RabbitMQ
  logins:
    accounts:
      - {user: [RABBITMQ_DEFAULT_USER, default_user], password: [RABBITMQ_DEFAULT_PASS, default_pass]}
  images: [rabbitmq]
  ports: [5672, 5671, 15672, 15671, 15692, 25672, 4369, 1883, 61613]
  schemes: [amqp, amqps, pyamqp]
  hints: [RABBITMQ, RABBIT, AMQP]
  capabilities: [CHOWN, SETGID, SETUID]
  lacks: [curl, wget]
  programs: [rabbitmq-server]
  family: rabbitmq
  name-parts: [rabbitmq]
  log-marks: ['] <0.', BOOT FAILED]
- kind: kafka
  title: Kafka
  images: [kafka, cp-kafka, cp-server]
  ports: [9092]
  schemes: [kafka]
  hints: [KAFKA]
  user: appuser
  family: kafka
  name-parts: [kafka]
- kind: zookeeper
  title: ZooKeeper
  images: [zookeeper, cp-zookeeper]
  ports: [2181, 2888, 3888, 8080]
  hints: [ZOOKEEPER, ZK]
- kind: nats
  title: NATS
  images: [nats]
  ports: [4222, 6222, 8222]
  schemes: [nats]
  hints: [NATS]
  lacks: [curl, wget]
- kind: mosquitto
  title: Mosquitto
  reads: [/mosquitto/config/mosquitto.conf]
  images: [eclipse-mosquitto]
  ports: [1883]
  schemes: [mqtt]
  hints: [MQTT, MOSQUITTO]
  lacks: [curl]
  family: mosquitto
  name-parts: [mosquitto]
- kind: nginx
  title: nginx
  reads: [/etc/nginx/nginx.conf, /etc/nginx/conf.d/default.conf]
  images: [nginx]
  ports: [80]
  capabilities: [CHOWN, SETGID, SETUID]
  programs: [nginx, nginx-debug]
  family: nginx
  name-parts: [nginx, openresty]
- kind: httpd
  title: Apache httpd
  reads: [/usr/local/apache2/conf/httpd.conf]
  images: [httpd]
  ports: [80]
  capabilities: [SETGID, SETUID]
  lacks: [curl, wget]
- kind: haproxy
  title: HAProxy
  reads: [/usr/local/etc/haproxy/haproxy.cfg]
  images: [haproxy]
  lacks: [curl, wget]
  user: haproxy
  family: haproxy
  name-parts: [haproxy]
- kind: traefik
  title: Traefik
  images: [traefik]
  lacks: [curl]
- kind: prometheus
  title: Prometheus
  reads: [/etc/prometheus/prometheus.yml]
  images: [prometheus]
  ports: [9090]
  hints: [PROMETHEUS]
  lacks: [curl]
  user: nobody
  family: prometheus
  name-parts: [prometheus]
- kind: grafana
  title: Grafana
  images: [grafana, grafana-oss]
  ports: [3000]
  user: '472'
- kind: loki
  title: Loki
  images: [loki]
  ports: [3100, 9096]
  lacks: [curl]
  user: '10001'
- kind: keycloak
  title: Keycloak
  images: [keycloak]
  ports: [8080, 8443, 9000]
  hints: [KEYCLOAK]
  lacks: [curl, wget]
  user: '1000'
- kind: ollama
  title: Ollama
  images: [ollama]
  ports: [11434]
  hints: [OLLAMA]
  lacks: [curl, wget]
