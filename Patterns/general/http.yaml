rules:
  - id: http/status-400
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

  - id: http/status-413
    title: 'Requests were answered with 413: Request too large'
    severity: neutral
    match:
      - 'HTTP/1.1" 413 '
      - 'HTTP/2.0" 413 '
      - 'HTTP/1.0" 413 '
    source: 'access logs in common log format'
    examples:
      match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 413 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/2.0" 413 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.0" 413 157 "-" "curl/8.0"'
      no-match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 512 "-" "curl/8.0"'

  - id: http/status-500
    title: 'Requests were answered with 500: Internal error'
    severity: neutral
    match:
      - 'HTTP/1.1" 500 '
      - 'HTTP/2.0" 500 '
      - 'HTTP/1.0" 500 '
    source: 'access logs in common log format'
    examples:
      match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 500 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/2.0" 500 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.0" 500 157 "-" "curl/8.0"'
      no-match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 512 "-" "curl/8.0"'

  - id: http/status-502
    title: 'Requests were answered with 502: Bad gateway'
    severity: neutral
    match:
      - 'HTTP/1.1" 502 '
      - 'HTTP/2.0" 502 '
      - 'HTTP/1.0" 502 '
    source: 'access logs in common log format'
    examples:
      match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 502 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/2.0" 502 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.0" 502 157 "-" "curl/8.0"'
      no-match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 512 "-" "curl/8.0"'

  - id: http/status-503
    title: 'Requests were answered with 503: Service unavailable'
    severity: neutral
    match:
      - 'HTTP/1.1" 503 '
      - 'HTTP/2.0" 503 '
      - 'HTTP/1.0" 503 '
    source: 'access logs in common log format'
    examples:
      match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 503 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/2.0" 503 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.0" 503 157 "-" "curl/8.0"'
      no-match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 512 "-" "curl/8.0"'

  - id: http/status-504
    title: 'Requests were answered with 504: Gateway timeout'
    severity: neutral
    match:
      - 'HTTP/1.1" 504 '
      - 'HTTP/2.0" 504 '
      - 'HTTP/1.0" 504 '
    source: 'access logs in common log format'
    examples:
      match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.1" 504 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/2.0" 504 157 "-" "curl/8.0"'
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET /x HTTP/1.0" 504 157 "-" "curl/8.0"'
      no-match:
        - '10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 512 "-" "curl/8.0"'
