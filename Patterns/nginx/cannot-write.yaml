title: 'nginx cannot write to a file or folder'
severity: error
match:
  - 'mkdir() "{path}" failed (13: Permission denied)'
  - 'mkdir() "{path}" failed (30: Read-only file system)'
  - 'open() "{path}" failed (30: Read-only file system)'
  - 'open() "{path}.pid" failed (13: Permission denied)'
  - 'open() "{path}" failed (13: Permission denied) while reading upstream'
  - 'open() "/var/log/nginx/{path}" failed (13: Permission denied)'
source: 'nginx/nginx src, and recordings of 1.22'
examples:
  match:
    - '2026/01/05 10:00:00 [emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'
    - '2026/01/05 10:00:00 [emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'
    - '2026/01/05 10:00:00 [emerg] 1#1: open() "/run/nginx.pid" failed (30: Read-only file system)'
    - '2026/01/05 10:00:00 [emerg] 1#1: open() "/run/nginx.pid" failed (13: Permission denied)'
    - '2026/01/05 10:00:00 [crit] 9#9: *2 open() "/var/cache/nginx/proxy_temp/1/00/0000000001" failed (13: Permission denied) while reading upstream'
    - 'nginx: [alert] could not open error log file: open() "/var/log/nginx/error.log" failed (13: Permission denied)'
  no-match:
    - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'
