title: 'The database cannot use its data directory'
severity: error
match:
  - 'Operating system error number 13 in a file operation'
  - 'Can''t create test file ''{path}'' (Errcode: 13'
  - 'Can''t create/write to file ''{path}'' (Errcode: 13'
  - 'Can''t create/write to file ''{path}'' (Errcode: 30'
  - '--initialize specified but the data directory has files in it'
  - 'mysqld: Can''t create directory ''{path}'' (OS errno 13'
source: 'MariaDB/server sql/share/errmsg-utf8.txt, and recordings of 10.11'
examples:
  match:
    - '2026-01-05 10:00:00 0 [ERROR] InnoDB: Operating system error number 13 in a file operation.'
    - '2026-01-05 10:00:00 0 [Warning] Can''t create test file ''/var/lib/mysql/db1.lower-test'' (Errcode: 13 "Permission denied")'
    - '2026-01-05 10:00:00 0 [ERROR] mariadbd: Can''t create/write to file ''/var/lib/mysql/aria_log_control'' (Errcode: 13 "Permission denied")'
    - '2026-01-05 10:00:00 0 [ERROR] mariadbd: Can''t create/write to file ''/var/lib/mysql/aria_log_control'' (Errcode: 30 "Read-only file system")'
    - '2026-01-05T10:00:00.000000Z 0 [ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'
    - 'mysqld: Can''t create directory ''/var/lib/mysql/'' (OS errno 13 - Permission denied)'
  no-match:
    - '2026-01-05 10:00:00 0 [Note] InnoDB: Buffer pool(s) load completed at 260105 10:00:00'
