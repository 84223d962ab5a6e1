product: prometheus-exporters
title: a Prometheus exporter
images: [prom/node-exporter, quay.io/prometheus/node-exporter, prom/blackbox-exporter, quay.io/prometheus/blackbox-exporter, prom/mysqld-exporter, prometheuscommunity/postgres-exporter, quay.io/prometheuscommunity/postgres-exporter, oliver006/redis_exporter, prom/snmp-exporter, prom/pushgateway]
rules:
  - role: ready
    match:
      - 'msg="Listening on"'
      - '"msg":"Listening on"'
      - 'Providing metrics at'
  - match: 'Error opening connection to database{cause}'
    class: connection-refused
    object: DATA_SOURCE_NAME
    meaning: The database does not answer or refuses the login.
    fix: 'Check the host, user and password in DATA_SOURCE_NAME. If the error is about SSL, enable TLS on PostgreSQL; the exporter expects it by default.'
    source: prometheus-community/postgres_exporter
    examples:
      match:
        - |
          prometheus-exporters-1  | ERROR Error opening connection to database: connection refused
          prometheus-exporters-1 exited with code 1
  - match: 'TLS is disabled'
    role: noise
    meaning: Normal inside a stack.
