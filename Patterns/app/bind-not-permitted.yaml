title: 'A program has no permission to bind a port'
severity: error
match:
  - 'bind: permission denied'
  - 'EACCES: permission denied 0.0.0.0:{port:port}'
  - 'listen EACCES: permission denied'
unless:
  - '"action":"'
  - ' action='
  - 'build_wv_version'
  - 'weaviate'
source: 'the runtimes and client libraries named in the examples'
examples:
  match:
    - 'listen tcp :80: bind: permission denied'
    - 'Error: listen EACCES: permission denied 0.0.0.0:80'
    - 'Error: listen EACCES: permission denied 127.0.0.1:80'
  no-match:
    - 'connection pool ready, 5 connections open'
