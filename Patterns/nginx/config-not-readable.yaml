title: 'nginx has no permission to open a file at startup'
severity: error
match:
  - '[emerg] {} open() "{path}" failed (13: Permission denied)'
  - 'cannot load certificate key "{path}": BIO_new_file() failed{}Permission denied'
unless:
  - '.pid"'
source: 'nginx/nginx src, and recordings of 1.22'
examples:
  match:
    - '2026/01/05 10:00:00 [emerg] 1#1: open() "/etc/nginx/nginx.conf" failed (13: Permission denied)'
    - '2026/01/05 10:00:00 [emerg] 1#1: cannot load certificate key "/certs/key.pem": BIO_new_file() failed (SSL: error:8000000D:system library::Permission denied)'
  no-match:
    - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'
