title: 'The upstream refuses connections from nginx'
severity: warning
match:
  - 'connect() failed (111: Connection refused) while connecting to upstream{}upstream: "{refused}"'
  - 'connect() failed (111: Unknown error) while connecting to upstream{}upstream: "{refused}"'
proves: 'Nothing listened at that address and port at that time.'
proves-not: 'That the upstream service is down: it may have another port or address.'
source: 'nginx/nginx src, and recordings of 1.22'
examples:
  match:
    - '2026/01/05 10:00:00 [error] 8#8: *2 connect() failed (111: Connection refused) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
    - '2026/01/05 10:00:00 [error] 8#8: *2 connect() failed (111: Unknown error) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
  no-match:
    - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'
