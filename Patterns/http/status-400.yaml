title: 'GET requests were answered with 400: Bad request'
severity: neutral
match:
  - '"GET /{} HTTP/1.1" 400 '
  - '"GET /{} HTTP/1.0" 400 '
source: 'access logs in common log format'
examples:
  match:
    - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 400 143 "-" "curl/8.0"'
    - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.0" 400 143 "-" "curl/8.0"'
  no-match:
    - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "POST /x HTTP/1.1" 400 12 "-" "curl/8.0"'
    - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 400 "-" "curl/8.0"'
