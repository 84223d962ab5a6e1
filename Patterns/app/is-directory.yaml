title: 'A program finds a folder where it expects a file'
severity: error
match:
  - 'IsADirectoryError: [Errno 21] Is a directory: ''{path}'''
  - 'can''t find ''__main__'' module in ''{path}'''
  - 'EISDIR: illegal operation on a directory'
  - 'read {path:path}: is a directory'
  - '"{path:path}" failed (21: Is a directory)'
  - '(Is a directory)'
  - '(21: Is a directory)'
unless:
  - '"action":"'
  - ' action='
  - 'build_wv_version'
  - 'weaviate'
  - '/etc/prometheus/'
source: 'the runtimes and client libraries named in the examples'
examples:
  match:
    - 'IsADirectoryError: [Errno 21] Is a directory: ''/config/app.yaml'''
    - '/usr/bin/python3: can''t find ''__main__'' module in ''/app/server.py'''
    - 'Error: EISDIR: illegal operation on a directory, read'
    - 'read /config/app.yaml: is a directory'
    - 'java.io.FileNotFoundException: /config/app.yaml (Is a directory)'
    - '2026/01/05 10:00:00 [crit] 1#1: pread() "/etc/nginx/nginx.conf" failed (21: Is a directory)'
    - 'include failed (21: Is a directory)'
  no-match:
    - 'connection pool ready, 5 connections open'
