# Servers that the checks of compose files and the causes know, by their images' Dockerfiles and documentation.
# `Product.swift` in the module StackModel describes the keys. The images of a server stand in its
# product's file. Where several rows fit, the first one wins.
- kind: postgres
  title: PostgreSQL
  client-errors: [psycopg, asyncpg, postgres, 'pg::', 'pq: ', pgx, npgsql, psqlexception, ':5432', sqlstate, sqlexception, sqlalchemy, jdbc, database error]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 32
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
  client-errors: [mysql, mariadb, ':3306', lock wait timeout, unknown column, sqlstate, sqlexception, sqlalchemy, jdbc, database error]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 160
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
  client-errors: [mysql, mariadb, ':3306', lock wait timeout, unknown column, sqlstate, sqlexception, sqlalchemy, jdbc, database error]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 160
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
  client-errors: [mongo, ':27017']
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 128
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
  client-errors: [mssql, sqlclient, sql server, ':1433']
  traits: [private, starts-slowly]
  idle-mib: 1536
  database: true
  products: [sqlserver]
  ports: [1433]
  schemes: [sqlserver, mssql]
  hints: [MSSQL]
- kind: clickhouse
  title: ClickHouse
  client-errors: [clickhouse]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 512
  ports: [8123, 9000, 9009]
  schemes: [clickhouse]
  hints: [CLICKHOUSE]
- kind: cassandra
  title: Cassandra
  client-errors: [cassandra]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 1024
  ports: [9042, 7000, 7001, 7199]
  hints: [CASSANDRA]
  capabilities: [CHOWN, SETGID, SETUID]
- kind: neo4j
  title: Neo4j
  client-errors: [neo4j]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 512
  ports: [7687, 7474, 7473]
  schemes: [neo4j, bolt]
  hints: [NEO4J]
- kind: influxdb
  title: InfluxDB
  traits: [private, starts-slowly]
  ports: [8086, 8088]
  hints: [INFLUX, INFLUXDB]
- kind: couchdb
  title: CouchDB
  traits: [private, starts-slowly]
  ports: [5984, 4369, 9100]
  hints: [COUCHDB]
- kind: redis
  title: Redis
  client-errors: [redis, valkey, ':6379', oom command, misconf]
  traits: [private, saves-at-stop, reads-named-file]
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
  client-errors: [memcache, ':11211']
  traits: [private]
  ports: [11211]
  hints: [MEMCACHED, MEMCACHE]
  lacks: [curl, wget]
  user: memcache
  programs: [memcached]
- kind: elasticsearch
  title: Elasticsearch
  client-errors: [elasticsearch]
  traits: [private, starts-slowly, saves-at-stop]
  idle-mib: 768
  ports: [9200, 9300]
  hints: [ELASTICSEARCH, ELASTIC, ES]
  user: elasticsearch
  family: elasticsearch
- kind: opensearch
  title: OpenSearch
  client-errors: [opensearch]
  traits: [starts-slowly]
  idle-mib: 768
  ports: [9200, 9300, 9600]
  hints: [OPENSEARCH]
  user: opensearch
  family: elasticsearch
- kind: etcd
  title: etcd
  traits: [private, saves-at-stop]
  ports: [2379, 2380]
  hints: [ETCD]
  programs: [etcd]
  family: etcd
- kind: minio
  title: MinIO
  client-errors: [minio]
  logins:
    accounts:
      - {user: [MINIO_ROOT_USER, MINIO_ACCESS_KEY], password: [MINIO_ROOT_PASSWORD, MINIO_SECRET_KEY]}
    other-users: true
  ports: [9000, 9001]
  hints: [MINIO, S3, AWS]
- kind: qdrant
  title: Qdrant
  client-errors: [qdrant]
  ports: [6333, 6334]
  hints: [QDRANT]
  lacks: [curl, wget]
- kind: weaviate
  title: Weaviate
  traits: [saves-at-stop]
  idle-mib: 192
  ports: [8080, 50051]
  hints: [WEAVIATE]
  lacks: [curl, bash]
  family: weaviate
- kind: rabbitmq
  title: RabbitMQ
  client-errors: [amqp, rabbitmq, pika., ':5672']
  traits: [starts-slowly, saves-at-stop]
  idle-mib: 96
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
  client-errors: [kafka]
  traits: [starts-slowly, saves-at-stop]
  idle-mib: 384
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
  client-errors: ['nats: ']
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
  stateless: true
  directives: [
    absolute_redirect, accept_mutex, access_log, add_header, add_trailer, auth_basic, auth_basic_user_file,
    auth_request, auth_request_set, autoindex, charset, chunked_transfer_encoding, client_body_buffer_size,
    client_body_temp_path, client_body_timeout, client_header_buffer_size, client_header_timeout,
    client_max_body_size, daemon, default_type, error_log, error_page, events, expires, fastcgi_buffer_size,
    fastcgi_buffers, fastcgi_cache, fastcgi_connect_timeout, fastcgi_index, fastcgi_intercept_errors, fastcgi_param,
    fastcgi_pass, fastcgi_read_timeout, fastcgi_send_timeout, fastcgi_split_path_info, grpc_pass, grpc_read_timeout,
    grpc_set_header, gzip_buffers, gzip_comp_level, gzip_disable, gzip_http_version, gzip_min_length, gzip_proxied,
    gzip_static, gzip_types, gzip_vary, include, internal, ip_hash, keepalive, keepalive_requests, keepalive_time,
    keepalive_timeout, large_client_header_buffers, least_conn, limit_conn, limit_conn_zone, limit_except,
    limit_rate, limit_req, limit_req_status, limit_req_zone, listen, load_module, location, log_format,
    log_not_found, multi_accept, open_file_cache, port_in_redirect, proxy_buffer_size, proxy_buffering,
    proxy_buffers, proxy_busy_buffers_size, proxy_cache, proxy_cache_bypass, proxy_cache_key, proxy_cache_path,
    proxy_cache_use_stale, proxy_cache_valid, proxy_connect_timeout, proxy_cookie_domain, proxy_cookie_path,
    proxy_hide_header, proxy_http_version, proxy_intercept_errors, proxy_max_temp_file_size, proxy_next_upstream,
    proxy_no_cache, proxy_pass, proxy_pass_header, proxy_read_timeout, proxy_redirect, proxy_request_buffering,
    proxy_send_timeout, proxy_set_header, proxy_ssl_name, proxy_ssl_server_name, proxy_ssl_verify, proxy_temp_path,
    proxy_timeout, real_ip_header, real_ip_recursive, resolver, resolver_timeout, return, rewrite, satisfy,
    send_timeout, sendfile, server, server_name, server_names_hash_bucket_size, server_tokens, set_real_ip_from,
    ssl_certificate, ssl_certificate_key, ssl_ciphers, ssl_client_certificate, ssl_dhparam,
    ssl_prefer_server_ciphers, ssl_protocols, ssl_session_cache, ssl_session_tickets, ssl_session_timeout,
    ssl_stapling, ssl_trusted_certificate, ssl_verify_client, stub_status, sub_filter, sub_filter_once, tcp_nodelay,
    tcp_nopush, try_files, types_hash_max_size, underscores_in_headers, upstream, uwsgi_param, uwsgi_pass,
    uwsgi_read_timeout, worker_connections, worker_processes, worker_rlimit_nofile]
  title: nginx
  reads: [/etc/nginx/nginx.conf, /etc/nginx/conf.d/default.conf]
  ports: [80]
  capabilities: [CHOWN, SETGID, SETUID]
  programs: [nginx, nginx-debug]
  family: nginx
- kind: httpd
  stateless: true
  title: Apache httpd
  reads: [/usr/local/apache2/conf/httpd.conf]
  ports: [80]
  capabilities: [SETGID, SETUID]
  lacks: [curl, wget]
- kind: haproxy
  stateless: true
  title: HAProxy
  reads: [/usr/local/etc/haproxy/haproxy.cfg]
  lacks: [curl, wget]
  user: haproxy
  family: haproxy
- kind: traefik
  stateless: true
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
  stateless: true
  title: Grafana
  ports: [3000]
  user: '472'
- kind: loki
  title: Loki
  ports: [3100, 9096]
  lacks: [curl]
  user: '10001'
- kind: keycloak
  stateless: true
  title: Keycloak
  traits: [starts-slowly]
  idle-mib: 384
  ports: [8080, 8443, 9000]
  hints: [KEYCLOAK]
  lacks: [curl, wget]
  user: '1000'
- kind: ollama
  stateless: true
  title: Ollama
  ports: [11434]
  hints: [OLLAMA]
  lacks: [curl, wget]
