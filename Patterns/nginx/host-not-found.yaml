title: 'nginx cannot resolve the name of an upstream and does not start'
severity: error
match:
  - 'host not found in upstream "{unresolved}"'
  - '[emerg] {} host not found in "{unresolved}"'
proves: 'The name did not resolve when nginx started.'
proves-not: 'That the name is wrong: the name of a stopped service does not resolve either.'
source: 'nginx/nginx src, and recordings of 1.22'
examples:
  match:
    - '2026/01/05 10:00:00 [emerg] 1#1: host not found in upstream "api:5000" in /etc/nginx/conf.d/default.conf:2'
    - '2026/01/05 10:00:00 [emerg] 1#1: host not found in "api:5000" of the "server" directive in /etc/nginx/nginx.conf:9'
  no-match:
    - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'
